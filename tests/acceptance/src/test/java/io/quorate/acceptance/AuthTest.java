package io.quorate.acceptance;

import static io.quorate.acceptance.KeeperAssertions.assertFails;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Authentication settings, as seen by ZooKeeper's client. Tests of settings that ZooKeeper shares also pass with
/// `-Dacceptance.flavor=APACHE`.
final class AuthTest {
    private static final String ENSEMBLE_PROVIDER = "org.apache.zookeeper.server.auth.EnsembleAuthenticationProvider";

    private static final String OWN_CLASSES =
            Archive.TARGET.resolve("test-classes").toAbsolutePath().toString();

    @RegisterExtension
    final Testbed testbed = new Testbed();

    private Member alone(Map<String, String> settings) {
        return testbed.standalone(Flavor.underTest(), settings);
    }

    private static List<ACL> onlyFor(String scheme, String id) {
        return Collections.singletonList(new ACL(Perms.ALL, new Id(scheme, id)));
    }

    private static void create(ZooKeeper zk, String path, List<ACL> acl) throws Exception {
        String _ = zk.create(path, new byte[0], acl, CreateMode.PERSISTENT);
    }

    @Test
    void unauthenticatedClientsAreRejectedIfAuthIsEnforced() throws Exception {
        Member server = alone(Map.of("enforce.auth.enabled", "true", "enforce.auth.schemes", "digest"));
        try (StockClient stranger = StockClient.connect(server)) {
            assertFails(Code.SESSIONCLOSEDREQUIRESASLAUTH, () -> stranger.zk().exists("/", false));
        }
        try (StockClient known = StockClient.connect(server)) {
            known.zk().addAuthInfo("digest", "alice:pw".getBytes(UTF_8));
            create(known.zk(), "/a", Ids.CREATOR_ALL_ACL);
            assertThat(known.zk().exists("/a", false)).isNotNull();
        }
    }

    @Test
    void theDigestSchemeCanBeSwitchedOff() throws Exception {
        Member server = alone(Map.of("DigestAuthenticationProvider.enabled", "false"));
        try (StockClient client = StockClient.connect(server)) {
            List<ACL> digest = onlyFor("digest", "alice:hash");
            assertFails(Code.INVALIDACL, () -> create(client.zk(), "/a", digest));
            client.zk().addAuthInfo("digest", "alice:pw".getBytes(UTF_8));
            client.awaitEvent(KeeperState.AuthFailed);
        }
    }

    @Test
    void digestsAreOfTheConfiguredKindAndOneOfThemIsSuper() throws Exception {
        String hash = "W5z1JTYUdiDhRacZdFksH0g5AGyvjx2T9M1RDps9Ibs=";
        Member server = alone(Map.of(
                "DigestAuthenticationProvider.digestAlg",
                "SHA-256",
                "DigestAuthenticationProvider.superDigest",
                "root:" + hash));
        try (StockClient owner = StockClient.connect(server);
                StockClient superUser = StockClient.connect(server)) {
            owner.zk().addAuthInfo("digest", "alice:pw".getBytes(UTF_8));
            create(owner.zk(), "/a", Ids.CREATOR_ALL_ACL);
            Id stored = owner.zk().getACL("/a", null).getFirst().getId();
            assertThat(stored.getId()).startsWith("alice:").hasSize("alice:".length() + 44);
            superUser.zk().addAuthInfo("digest", "root:secret".getBytes(UTF_8));
            assertThat(superUser.zk().setData("/a", new byte[0], 0).getVersion())
                    .isEqualTo(1);
        }
    }

    @Test
    void skippingAclsOpensEverything() throws Exception {
        Member server = alone(Map.of("skipACL", "yes"));
        try (StockClient owner = StockClient.connect(server);
                StockClient stranger = StockClient.connect(server)) {
            owner.zk().addAuthInfo("digest", "alice:pw".getBytes(UTF_8));
            create(owner.zk(), "/a", Ids.CREATOR_ALL_ACL);
            assertThat(stranger.zk().setData("/a", new byte[0], 0).getVersion()).isEqualTo(1);
            assertThat(stranger.zk().setACL("/a", Ids.OPEN_ACL_UNSAFE, 0).getAversion())
                    .isEqualTo(1);
            assertFails(Code.INVALIDACL, () -> create(stranger.zk(), "/b", Ids.CREATOR_ALL_ACL));
        }
    }

    @Test
    void networksAreIpv4OrIpv6() throws Exception {
        Member server = alone(Map.of());
        try (StockClient client = StockClient.connect(server)) {
            ZooKeeper zk = client.zk();
            create(zk, "/net", onlyFor("ip", "127.0.0.0/8"));
            create(zk, "/other", onlyFor("ip", "2001:db8::/32"));
            assertThat(zk.setData("/net", new byte[0], 0).getVersion()).isEqualTo(1);
            assertFails(Code.NOAUTH, () -> zk.setData("/other", new byte[0], 0));
            assertFails(Code.INVALIDACL, () -> create(zk, "/bad", onlyFor("ip", "127.0.0.1/33")));
        }
    }

    @Test
    void aClientOfAnotherEnsembleTriesTheNextServer() throws Exception {
        Member blue = alone(Map.of("authProvider.1", ENSEMBLE_PROVIDER, "ensembleAuthName", "blue,azure"));
        Member red = alone(Map.of("authProvider.1", ENSEMBLE_PROVIDER, "ensembleAuthName", "red"));
        try (StockClient client = StockClient.connect(blue)) {
            client.zk().addAuthInfo("ensemble", "azure".getBytes(UTF_8));
            assertThat(client.zk().exists("/", false)).isNotNull();
            assertFails(Code.INVALIDACL, () -> create(client.zk(), "/a", onlyFor("ensemble", "azure")));
        }
        try (StockClient client = StockClient.connect(Ensemble.connectString(List.of(blue, red)), 10_000)) {
            client.zk().addAuthInfo("ensemble", "red".getBytes(UTF_8));
            // A session of one server is unknown to the other, so an expiry shows that the client has tried the
            // other server.
            Eventually.holds(
                    "the client has tried the other server, or is at the right one",
                    () -> client.events().states().contains(KeeperState.Expired)
                            || client.zk().whoAmI() != null);
            assertThat(client.events().states()).doesNotContain(KeeperState.AuthFailed);
        }
    }

    @Test
    void followersCheckAclsEagerly() throws Exception {
        Ensemble ensemble =
                testbed.ensemble(3, Map.of("enableEagerACLCheck", "true")).start();
        try (StockClient owner = StockClient.connect(ensemble.leader());
                StockClient stranger = StockClient.connect(ensemble.followers().getFirst())) {
            owner.zk().addAuthInfo("digest", "alice:pw".getBytes(UTF_8));
            create(owner.zk(), "/mine", Ids.CREATOR_ALL_ACL);
            stranger.zk().sync("/");
            create(stranger.zk(), "/before", Ids.OPEN_ACL_UNSAFE);
            long before = stranger.zk().exists("/before", false).getCzxid();
            assertFails(Code.NOAUTH, () -> create(stranger.zk(), "/mine/a", Ids.OPEN_ACL_UNSAFE));
            assertFails(Code.NOAUTH, () -> stranger.zk().delete("/mine/a", -1));
            assertFails(Code.NOAUTH, () -> stranger.zk().setData("/mine", new byte[0], -1));
            assertFails(Code.NOAUTH, () -> stranger.zk().setACL("/mine", Ids.OPEN_ACL_UNSAFE, -1));
            assertFails(Code.NONODE, () -> stranger.zk().setData("/none", new byte[0], -1));
            create(stranger.zk(), "/after", Ids.OPEN_ACL_UNSAFE);
            assertThat(stranger.zk().exists("/after", false).getCzxid()).isEqualTo(before + 2);
        }
    }

    /// Only Quorate has this interface. An operator would put the scheme's jar next to the server's jars.
    @Test
    void anOperatorsOwnSchemeIsLoadedFromTheClassPath() throws Exception {
        Member server = configured(Map.of("authProvider.1", WatchwordScheme.class.getName()));
        server.startWith("CLASSPATH", OWN_CLASSES);
        server.awaitServing();
        try (StockClient owner = StockClient.connect(server);
                StockClient stranger = StockClient.connect(server)) {
            owner.zk().addAuthInfo("watchword", "alice says open".getBytes(UTF_8));
            create(owner.zk(), "/mine", Ids.CREATOR_ALL_ACL);
            assertThat(owner.zk().getACL("/mine", null))
                    .containsExactly(new ACL(Perms.ALL, new Id("watchword", "alice")));
            assertFails(Code.NOAUTH, () -> stranger.zk().getData("/mine", false, null));
            stranger.zk().addAuthInfo("watchword", "eve says please".getBytes(UTF_8));
            stranger.awaitEvent(KeeperState.AuthFailed);
        }
    }

    private Member configured(Map<String, String> settings) {
        return testbed.ensemble(List.of(Flavor.QUORATE), settings).member(1);
    }

    /// With and without ZooKeeper's jar, which may be left on the class path after a migration.
    @Test
    void aSchemeForApachesServerIsLeftOutAndTheLogSaysWhy() throws Exception {
        String apacheJar = Path.of(ZooKeeper.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .toString();
        writeProviderForApache("com.example.Provider");
        for (String classPath :
                List.of(testbed.directory().toString(), testbed.directory() + File.pathSeparator + apacheJar)) {
            Member server = configured(Map.of("authProvider.1", "com.example.Provider"));
            server.startWith("CLASSPATH", classPath);
            assertThat(server.awaitServing()).isEqualTo(Mode.STANDALONE);
            assertThat(String.join("\n", server.logLines()))
                    .contains("implements Apache ZooKeeper's AuthenticationProvider")
                    .contains("io.quorate.auth.Scheme");
            server.stop();
        }
    }

    /// The class is never called, so it has only a constructor.
    private void writeProviderForApache(String name) throws IOException {
        byte[] bytes = ClassFile.of()
                .build(
                        ClassDesc.of(name),
                        builder -> builder.withFlags(AccessFlag.PUBLIC)
                                .withInterfaceSymbols(
                                        ClassDesc.of("org.apache.zookeeper.server.auth.AuthenticationProvider"))
                                .withMethodBody(
                                        ConstantDescs.INIT_NAME,
                                        ConstantDescs.MTD_void,
                                        ClassFile.ACC_PUBLIC,
                                        code -> code.aload(0)
                                                .invokespecial(
                                                        ConstantDescs.CD_Object,
                                                        ConstantDescs.INIT_NAME,
                                                        ConstantDescs.MTD_void)
                                                .return_()));
        Path file = testbed.directory().resolve(name.replace('.', '/') + ".class");
        Files.createDirectories(file.getParent());
        Files.write(file, bytes);
    }
}
