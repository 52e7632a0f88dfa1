package io.quorate.spring;

import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.Coordinator;
import io.quorate.client.Tls;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.ssl.SslBundles;

/// The properties `quorate.*`. IDEs show the texts of the parameters.
///
/// @param servers Connect string, such as zk1:2181,zk2:2181/app, or a list of its parts. Required.
/// @param sessionTimeout How long the leases and registrations of a dead process remain.
/// @param requestTimeout How long a registration, a new view or a guarded write waits for the servers.
/// @param connectTimeout How long the start waits for a server.
/// @param waitForConnection Whether the start fails without a server, instead of connecting in the background.
/// @param digest Credentials, as user:password.
/// @param acl ACL of created znodes, as entries scheme:id:permissions. Use auth::cdrwa for the own identity.
@ConfigurationProperties("quorate")
record QuorateProperties(
        @Nullable List<String> servers,
        @DefaultValue("30s") Duration sessionTimeout,
        @DefaultValue("30s") Duration requestTimeout,
        @DefaultValue("30s") Duration connectTimeout,
        @DefaultValue("true") boolean waitForConnection,
        @Nullable String digest,
        @DefaultValue("world:anyone:cdrwa") List<String> acl,
        @DefaultValue Ssl ssl,
        @DefaultValue Candidate leadership,
        @DefaultValue Instance registry,
        @DefaultValue Shedlock shedlock) {

    /// @param bundle Name of the SSL bundle. Turns TLS on.
    /// @param verifyHostname Whether a server's certificate must match its name in the connect string.
    record Ssl(
            @Nullable String bundle, @DefaultValue("true") boolean verifyHostname) {}

    /// @param path Path of the election. Turns campaigning on.
    /// @param id What observers of the election see. By default, pid and host name.
    record Candidate(@Nullable String path, @Nullable String id) {}

    /// @param path Base path of the registry. Turns the registration of this instance on.
    /// @param service Name of the service. By default, spring.application.name.
    /// @param address Address of this instance. By default, server.address or that of the host.
    /// @param port Port of this instance. By default, that of the web server.
    record Instance(
            @Nullable String path,
            @Nullable String service,
            @Nullable String address,
            @Nullable Integer port) {}

    /// @param path Parent of ShedLock's locks.
    /// @param timeout How long a job waits for the servers before it is skipped.
    record Shedlock(
            @DefaultValue("/shedlock") String path,
            @DefaultValue("5s") Duration timeout) {}

    private static final Pattern ACL_ENTRY = Pattern.compile("([^:]+):(.*):([cdrwa]+)");

    Coordinator.Builder builder(Supplier<SslBundles> bundles) {
        ClientSettings plain = ClientSettings.of(
                convert("servers", servers == null ? null : String.join(",", servers), ConnectString::parse));
        ClientSettings settings = convert("request-timeout", requestTimeout, timeout -> {
            if (timeout.toMillis() <= 0) {
                throw new IllegalArgumentException("a timeout must be at least 1 ms");
            }
            return plain.withRequestTimeout(timeout);
        });
        if (ssl.bundle() != null) {
            SSLContext context = convert("ssl.bundle", ssl.bundle(), name -> BundleContext.of(bundles.get(), name));
            settings = settings.withTls(new Tls(context, ssl.verifyHostname()));
        }
        Coordinator.Builder builder = Coordinator.builder(settings).waitForFirstConnection(waitForConnection);
        convert("session-timeout", sessionTimeout, builder::sessionTimeout);
        convert("connect-timeout", connectTimeout, builder::connectTimeout);
        convert(
                "acl",
                acl,
                entries -> builder.acl(
                        entries.stream().map(QuorateProperties::aclEntry).toList()));
        if (digest != null && !digest.isEmpty()) {
            if (!digest.contains(":")) {
                // Spring's report for an invalid property would print the password.
                throw new IllegalArgumentException("quorate.digest has no colon; expected user:password");
            }
            builder.auth("digest", digest.getBytes(StandardCharsets.UTF_8));
        }
        return builder;
    }

    /// Names the property if its value is missing or rejected.
    static <T, R> R convert(String name, @Nullable T value, Function<T, R> conversion) {
        if (value == null) {
            throw new IllegalArgumentException("quorate." + name + " is not set; set it, or quorate.enabled=false");
        }
        try {
            return conversion.apply(value);
        } catch (IllegalArgumentException e) {
            throw new InvalidConfigurationPropertyValueException("quorate." + name, value, e.getMessage());
        }
    }

    private static Acl aclEntry(String text) {
        Matcher entry = ACL_ENTRY.matcher(text);
        if (!entry.matches()) {
            throw new IllegalArgumentException("expected scheme:id:permissions, such as auth::cdrwa");
        }
        int permissions = entry.group(3)
                .chars()
                .map(letter -> Acl.permission((char) letter))
                .reduce(0, (a, b) -> a | b);
        return new Acl(permissions, new Identity(entry.group(1), entry.group(2)));
    }

    /// Without the credentials.
    @Override
    public String toString() {
        return "quorate.servers=" + servers;
    }
}
