package io.quorate.runtime.configuration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.auth.AuthSettings;
import io.quorate.auth.Authentication;
import io.quorate.auth.DigestScheme;
import io.quorate.auth.EnsembleScheme;
import io.quorate.auth.Scheme;
import io.quorate.model.Identity;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import org.assertj.core.api.AbstractStringAssert;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AuthSectionTest {
    private static final String ZOOKEEPER_PROVIDERS = "org.apache.zookeeper.server.auth.";
    private static final String ENSEMBLE = ZOOKEEPER_PROVIDERS + "EnsembleAuthenticationProvider";
    private static final String DIGEST = ZOOKEEPER_PROVIDERS + "DigestAuthenticationProvider";

    private static AuthSettings read(String... lines) throws InvalidConfigException {
        return new AuthSection(TestConfigs.values(lines)).read(false);
    }

    private static @Nullable Scheme scheme(String name, String... lines) throws InvalidConfigException {
        return read(lines).schemes().named(name);
    }

    private static List<String> warnings(String... lines) throws InvalidConfigException {
        ConfigValues values = TestConfigs.values(lines);
        AuthSettings _ = new AuthSection(values).read(false);
        return values.warnings();
    }

    private static AbstractStringAssert<?> assertThatError(String... lines) {
        return assertThatThrownBy(() -> read(lines))
                .isInstanceOf(InvalidConfigException.class)
                .message();
    }

    // ---- built-in schemes

    @Test
    void defaultsMatchZooKeeper() throws Exception {
        AuthSettings settings = read();

        assertThat(settings.skipAcl()).isFalse();
        assertThat(settings.required()).isEmpty();
        assertThat(settings.eager()).isFalse();
        assertThat(settings.schemes().named("digest")).isEqualTo(new DigestScheme("SHA1", ""));
        assertThat(settings.schemes().named("ip")).isNotNull();
        assertThat(settings.schemes().named("ensemble")).isNull();
    }

    @Test
    void theDigestSchemeFollowsItsKeys() throws Exception {
        AuthSettings settings =
                read("DigestAuthenticationProvider.digestAlg=SHA-256", "DigestAuthenticationProvider.superDigest=a:b");

        assertThat(settings.schemes().named("digest")).isEqualTo(new DigestScheme("SHA-256", "a:b"));
    }

    @Test
    void theDigestSchemeCanBeSwitchedOffAndOnAgain() throws Exception {
        String off = "DigestAuthenticationProvider.enabled=false";

        assertThat(scheme("digest", off)).isNull();
        assertThat(scheme("digest", off, "authProvider.1=" + DIGEST)).isNotNull();
        assertThat(warnings(off, "DigestAuthenticationProvider.superDigest=a:b"))
                .containsExactly("DigestAuthenticationProvider.superDigest has no effect with"
                        + " DigestAuthenticationProvider.enabled=false.");
    }

    @Test
    void zooKeeperProviderNamesSelectBuiltInSchemes() throws Exception {
        AuthSettings settings = read(
                "authProvider.1=" + ENSEMBLE,
                "authProvider.2=" + ZOOKEEPER_PROVIDERS + "IPAuthenticationProvider",
                "authProvider.3=" + DIGEST,
                "ensembleAuthName=blue, azure");

        assertThat(settings.schemes().named("ensemble")).isEqualTo(new EnsembleScheme(Set.of("blue", "azure")));
        assertThat(warnings("ensembleAuthName=blue")).hasSize(1);
    }

    @Test
    void authKeysMayBeSystemProperties() throws Exception {
        Properties system = new Properties();
        system.setProperty("zookeeper.authProvider.a", ENSEMBLE);

        assertThat(new AuthSection(new ConfigValues(Map.of(), system))
                        .read(false)
                        .schemes()
                        .named("ensemble"))
                .isNotNull();
        // The file overrides the system property.
        assertThat(new AuthSection(new ConfigValues(Map.of("authProvider.a", DIGEST), system))
                        .read(false)
                        .schemes()
                        .named("ensemble"))
                .isNull();
    }

    @Test
    void aclKeysAreReadAndSkipAclWarns() throws Exception {
        assertThat(read("skipACL=yes").skipAcl()).isTrue();
        assertThat(read("skipACL=true").skipAcl()).isFalse();
        assertThat(read("enableEagerACLCheck=true").eager()).isTrue();
        assertThat(warnings("skipACL=yes")).hasSize(1);
    }

    // ---- custom schemes

    @Test
    void customSchemeIsLoaded() throws Exception {
        Scheme scheme = scheme("stamp", "authProvider.mine=" + StampScheme.class.getName());

        assertThat(Objects.requireNonNull(scheme).authenticate("eve#".getBytes(UTF_8), ""))
                .isEqualTo(new Authentication.Accepted(List.of(new Identity("stamp", "eve"))));
    }

    /// Uses the name of a built-in scheme.
    public static final class DuplicateNameScheme implements Scheme {
        @Override
        public String word() {
            return "digest";
        }

        @Override
        public Authentication authenticate(byte[] credentials, String peerAddress) {
            return new Authentication.Refused("");
        }
    }

    /// As in ZooKeeper, a client that relies on the missing scheme gets no access.
    @Test
    void invalidSchemeIsSkippedWithAWarning() throws Exception {
        assertThat(scheme("digest", "authProvider.x=com.example.Lost")).isNotNull();
        assertThat(warnings("authProvider.x=com.example.Lost"))
                .containsExactly("authProvider.x=com.example.Lost cannot be used: expected a class on the class path:"
                        + " put its jar into lib/, or name it in CLASSPATH. The server starts without this scheme.");
        assertThat(warning("java.lang.Object"))
                .startsWith("authProvider.x=java.lang.Object cannot be used: expected a public class that implements"
                        + " io.quorate.auth.Scheme and has a public constructor without arguments");
        assertThat(warning("java.lang.Math")).contains("a public constructor without arguments");
        assertThat(warning(DuplicateNameScheme.class.getName())).contains("a unique scheme name instead of \"digest\"");
        assertThat(warning(ZOOKEEPER_PROVIDERS + "KeyAuthenticationProvider"))
                .contains("one of ZooKeeper's schemes ip, digest, sasl");
        assertThat(warnings(
                        "authProvider.1=" + StampScheme.class.getName(),
                        "authProvider.2=" + StampScheme.class.getName()))
                .singleElement()
                .asString()
                .contains("a unique scheme name instead of \"stamp\"");
    }

    @Test
    void unknownDigestAlgorithmDisablesTheScheme() throws Exception {
        String[] unknown = {"DigestAuthenticationProvider.digestAlg=SHA9"};
        assertThat(scheme("digest", unknown)).isNull();
        assertThat(warnings(unknown)).singleElement().asString().contains("such as SHA1, SHA-256 or SHA3-256");
    }

    private static String warning(String name) throws InvalidConfigException {
        return warnings("authProvider.x=" + name).getFirst();
    }

    @Test
    void saslIdentitiesNeedTheSaslProvider() throws Exception {
        assertThat(read().takesSasl()).isFalse();
        AuthSettings settings = read(
                "authProvider.1=" + ZOOKEEPER_PROVIDERS + "SASLAuthenticationProvider",
                "superUser=root",
                "superUser.2=toor",
                "superUsers=alice",
                "superUser_old=alice");
        assertThat(settings.identitiesOfUser("toor")).containsExactly(new Identity("sasl", "toor"), Identity.SUPER);
        assertThat(settings.identitiesOfUser("alice")).containsExactly(new Identity("sasl", "alice"));
        assertThat(read("sessionRequireClientSASLAuth=true").required()).containsExactly("sasl");
    }

    @Test
    void x509IsEnabledWithTlsOrItsProvider() throws Exception {
        assertThat(scheme("x509")).isNull();
        assertThat(scheme("x509", "authProvider.x=" + ZOOKEEPER_PROVIDERS + "X509AuthenticationProvider"))
                .isNotNull();
        assertThat(read("secureClientPort=2281", "X509AuthenticationProvider.superUser=CN=root")
                        .identitiesOf("CN=root"))
                .containsExactly(new Identity("x509", "CN=root"), Identity.SUPER);
    }

    // ---- required authentication

    @Test
    void listedSchemesAreRequired() throws Exception {
        AuthSettings settings = read(
                "enforce.auth.enabled=true", "enforce.auth.schemes=digest, ensemble,", "authProvider.1=" + ENSEMBLE);

        assertThat(settings.required()).containsExactlyInAnyOrder("digest", "ensemble");
    }

    @Test
    void unavailableRequiredSchemePreventsTheStart() {
        assertThatError("enforce.auth.enabled=true")
                .isEqualTo("enforce.auth.enabled=true requires clients to authenticate: set"
                        + " enforce.auth.schemes to a scheme, such as digest");
        assertThatError("enforce.auth.enabled=true", "enforce.auth.schemes=digest,sasl")
                .startsWith("enforce.auth.schemes=sasl cannot be used");
        assertThatError(
                        "enforce.auth.enabled=true",
                        "enforce.auth.schemes=digest",
                        "DigestAuthenticationProvider.enabled=false")
                .startsWith("enforce.auth.schemes=digest cannot be used");
    }

    @Test
    void ineffectiveRequiredSchemesCauseAWarning() throws Exception {
        assertThat(read("enforce.auth.schemes=digest", "enforce.auth.enabled=false")
                        .required())
                .isEmpty();
        assertThat(warnings("enforce.auth.schemes=digest", "enforce.auth.enabled=false"))
                .containsExactly("enforce.auth.schemes has no effect without enforce.auth.enabled=true.");
        assertThat(warnings("enforce.auth.enabled=true", "enforce.auth.schemes=ip"))
                .containsExactly(
                        "enforce.auth.schemes includes ip, which every client satisfies: no client is rejected.");
    }
}
