package io.quorate.command;

import io.quorate.client.ClientSettings;
import io.quorate.client.Sasl;
import io.quorate.client.Tls;
import io.quorate.probe.Probe;
import io.quorate.sasl.LoginFailure;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The certificates and credentials of every command that connects to a server: a properties file and, with lower
/// precedence, system properties. The keys are those of ZooKeeper's clients. Others are ignored, as the file may be
/// shared with other clients.
///
/// Stores are opened and logins are made only when a command needs them.
///
/// Operators have such a file already, and it keeps passwords out of `ps`. `zoo.cfg` is not on
/// every machine, and its key is the server's identity. A command never switches to TLS by itself.
public final class ClientConfiguration {
    public static final String VARIABLE = "QUORATE_CLIENT_CONFIGURATION";
    public static final String AUTH_VARIABLE = "QUORATE_AUTH";

    /// Advice for a server that closes unauthenticated sessions.
    public static final String AUTHENTICATION_ADVICE = "The server requires authentication. Give --client-configuration"
            + " FILE (or " + VARIABLE + ") with what it accepts: quorate.auth=USER:PASSWORD for digest,"
            + " java.security.auth.login.config for SASL, or zookeeper.ssl.keyStore.location for a certificate.";

    private static final String SECURE = "zookeeper.client.secure";
    private static final String AUTH = "quorate.auth";
    private static final String JAAS = "java.security.auth.login.config";

    private final @Nullable Path file;
    private final Properties properties;
    private final Map<String, String> environment;

    private ClientConfiguration(@Nullable Path file, Properties properties, Map<String, String> environment) {
        this.file = file;
        this.properties = properties;
        this.environment = environment;
    }

    /// If the file names a JAAS configuration, that becomes the one of this process: Java has no other.
    ///
    /// @param option the file that the command line names; null for that of the environment, or none
    /// @throws CommandException if the file cannot be read
    public static ClientConfiguration read(@Nullable Path option, Map<String, String> environment) {
        String variable = environment.getOrDefault(VARIABLE, "");
        Path file = option != null || variable.isBlank() ? option : Path.of(variable);
        Properties properties = new Properties();
        properties.putAll(System.getProperties());
        ClientConfiguration configuration = new ClientConfiguration(file, properties, environment);
        if (file != null) {
            Properties own = configuration.load(file);
            properties.putAll(own);
            String jaas = own.getProperty(JAAS, "").strip();
            if (!jaas.isEmpty()) {
                System.setProperty(JAAS, jaas);
            }
        }
        return configuration;
    }

    private Properties load(Path path) {
        try {
            byte[] bytes = Files.readAllBytes(path);
            Properties loaded = new Properties();
            // Latin-1 is the traditional encoding of properties, and the one that ZooKeeper reads.
            loaded.load(new StringReader(
                    SavedText.of(bytes).orElseGet(() -> new String(bytes, StandardCharsets.ISO_8859_1))));
            return loaded;
        } catch (NoSuchFileException e) {
            throw unusable("the file does not exist");
        } catch (AccessDeniedException e) {
            throw unusable("this user may not read the file");
        } catch (IOException | IllegalArgumentException e) {
            throw unusable("not a properties file: " + e.getMessage());
        }
    }

    /// Null if there are only system properties.
    public @Nullable Path file() {
        return file;
    }

    /// For four-letter words. They need no login.
    ///
    /// @throws CommandException naming the store or value that is invalid
    public Probe probe() {
        Probe probe = Probe.with(tls());
        // CLIENT_JVMFLAGS often applies to all commands on a machine, including monitors that query the
        // plaintext port.
        return file == null ? probe.orPlain() : probe;
    }

    /// Adds TLS, SASL and limits to the settings of sessions.
    ///
    /// @throws CommandException naming the store or value that is invalid, or the login that fails
    public UnaryOperator<ClientSettings> sessions() {
        UnaryOperator<ClientSettings> anonymous = sessionsWithoutLogin();
        Sasl sasl = sasl();
        return settings -> sasl == null
                ? anonymous.apply(settings)
                : anonymous.apply(settings).withSasl(sasl);
    }

    /// Adds SASL to the settings of a session if the login succeeds. Otherwise the session goes
    /// without, as in ZooKeeper's client, and the next session tries again.
    ///
    /// @param onFailure receives the reason
    public UnaryOperator<ClientSettings> optionalLogin(Consumer<String> onFailure) {
        return new UnaryOperator<>() {
            private @Nullable Sasl sasl;

            @Override
            public ClientSettings apply(ClientSettings settings) {
                try {
                    sasl = sasl == null ? SaslProperties.read(properties) : sasl;
                } catch (LoginFailure e) {
                    onFailure.accept(reason(e));
                }
                return sasl == null ? settings : settings.withSasl(sasl);
            }
        };
    }

    /// Adds TLS and limits to the settings of sessions.
    ///
    /// @throws CommandException naming the store or value that is invalid
    public UnaryOperator<ClientSettings> sessionsWithoutLogin() {
        Tls tls = tls();
        Integer maxFrameBytes = number("jute.maxbuffer");
        Integer requestTimeoutMillis = number("zookeeper.request.timeout");
        return settings -> {
            ClientSettings applied = tls == null ? settings : settings.withTls(tls);
            applied = maxFrameBytes == null ? applied : applied.withMaxFrame(maxFrameBytes);
            return requestTimeoutMillis == null
                    ? applied
                    : applied.withRequestTimeout(Duration.ofMillis(requestTimeoutMillis));
        };
    }

    /// Returns `user:password` for the scheme `digest`, or null if there is none.
    ///
    /// @param option the value of `--auth`. It overrides the environment, which overrides the file.
    public @Nullable String credentials(@Nullable String option) {
        if (option != null && !option.isEmpty()) {
            return option;
        }
        String variable = environment.getOrDefault(AUTH_VARIABLE, "");
        return variable.isEmpty() ? configuredCredentials() : variable;
    }

    /// Returns the credentials from the properties only.
    public @Nullable String configuredCredentials() {
        String credentials = properties.getProperty(AUTH, "");
        return credentials.isEmpty() ? null : credentials;
    }

    public boolean usesTls() {
        return PropertyFlag.read(properties, SECURE, false);
    }

    private @Nullable Tls tls() {
        return usesTls() ? stores() : null;
    }

    /// The keys and trusted certificates, regardless of `zookeeper.client.secure`.
    public Tls stores() {
        try {
            return new TlsProperties(properties).tls();
        } catch (IOException e) {
            throw unusable(String.valueOf(e.getMessage()));
        }
    }

    private @Nullable Sasl sasl() {
        try {
            return SaslProperties.read(properties);
        } catch (LoginFailure e) {
            throw unusable(reason(e) + " To connect without a SASL login, set zookeeper.sasl.client=false.");
        }
    }

    /// One line that ends with a full stop. Java's own messages may have several lines, and none.
    private static String reason(LoginFailure failure) {
        String reason = String.valueOf(failure.getMessage()).strip().replaceAll("\\s+", " ");
        return reason.endsWith(".") ? reason : reason + ".";
    }

    /// As in ZooKeeper, 0 means that the setting is absent.
    private @Nullable Integer number(String key) {
        String text = properties.getProperty(key);
        if (text == null) {
            return null;
        }
        try {
            int value = Integer.decode(text.strip());
            return value > 0 ? value : null;
        } catch (NumberFormatException e) {
            throw unusable(key + " is '" + text + "'; expected a number");
        }
    }

    private CommandException unusable(String why) {
        return new CommandException(
                "Cannot use the client configuration" + (file == null ? "" : " " + file) + ": " + why);
    }
}
