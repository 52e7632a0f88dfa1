package io.quorate.runtime.configuration;

import io.quorate.runtime.configuration.ServerConfig.PeerSasl;
import io.quorate.sasl.Login;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the keys for SASL between servers with a secret in a file. Unlike a JAAS configuration, it needs no JVM
/// option, so every command that reads `zoo.cfg` can log in, and the JAAS file stays free for the clients' logins.
final class SharedSecretSection {
    private static final String PATH = "quorum.auth.secretPath";
    private static final String MODE = "quorum.auth.secretMode";

    /// In the order of a rolling change. Servers in neighbouring modes work together.
    private static final List<String> MODES = List.of("accept", "send", "require");

    private SharedSecretSection() {}

    /// Without a secret, ZooKeeper's keys apply. Returns null if servers do not authenticate each other with SASL.
    static @Nullable PeerSasl orJaas(ConfigValues values) throws InvalidConfigException {
        Path file = values.path(PATH);
        String mode = values.text(MODE);
        if (file == null) {
            if (!mode.equals("require")) {
                throw new InvalidConfigException(MODE + " is set but " + PATH + " is not set");
            }
            return SaslSection.ofPeers(values);
        }
        for (String key : List.of("quorum.auth.enableSasl", "fips-mode")) {
            if (values.flag(key)) {
                throw new InvalidConfigException(PATH + " and " + key + "=true exclude each other: remove one of them");
            }
        }
        if (!MODES.contains(mode)) {
            throw InvalidConfigException.badValue(MODE, mode);
        }
        return new PeerSasl(
                mode.equals("accept") ? null : PATH,
                PATH,
                mode.equals("require"),
                "",
                Login.Renewal.USUAL,
                false,
                file);
    }
}
