package io.quorate.installation;

import io.quorate.client.ServerAddress;
import io.quorate.runtime.configuration.ConfigText;
import io.quorate.runtime.configuration.InvalidConfigException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The installation in which this command runs, as its script has described it in system properties.
public final class Installation {
    private Installation() {}

    /// Its `zoo.cfg`, if it has one.
    public static Optional<Path> zooCfg() {
        return Optional.ofNullable(System.getProperty("quorate.config"))
                .map(Path::of)
                .filter(Files::isRegularFile);
    }

    /// The configuration of its server. A running `quorate up` counts if there is no `zoo.cfg`, or if it has taken the
    /// port in that file. So a command for the installed server does not reach a test ensemble.
    public static Optional<Path> serverConfig() {
        Optional<Path> own = zooCfg();
        List<Path> ups = runningUps();
        if (ups.isEmpty()) {
            return own;
        }
        if (own.isEmpty() && ups.size() == 1) {
            return Optional.of(ups.getFirst());
        }
        String port = own.map(Installation::clientPort).orElse(Integer.toString(ServerAddress.DEFAULT_PORT));
        return ups.stream()
                .filter(file -> clientPort(file).equals(port))
                .findFirst()
                .or(() -> own);
    }

    private static String clientPort(Path file) {
        try {
            return ConfigText.read(file).entries().getOrDefault("clientPort", "");
        } catch (InvalidConfigException ignored) {
            // The command reports that when it reads the file.
            return "";
        }
    }

    /// The configuration of one running server of each `quorate up` that this user has started from here.
    private static List<Path> runningUps() {
        String home = System.getProperty("quorate.home");
        if (home == null) {
            return List.of();
        }
        List<String> words = List.of("-Dquorate.home=" + home, "io.quorate.runtime.QuorateMain", "up");
        return ProcessHandle.allProcesses()
                .filter(process -> ServerProcessFinder.hasArguments(process, words)
                        && process.info()
                                .user()
                                .equals(ProcessHandle.current().info().user()))
                .flatMap(up -> ServerProcessFinder.configFiles(up.children()).keySet().stream()
                        .limit(1))
                .toList();
    }
}
