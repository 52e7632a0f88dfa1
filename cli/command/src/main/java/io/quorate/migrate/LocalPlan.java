package io.quorate.migrate;

import static io.quorate.model.ShellWord.quoted;

import io.quorate.command.CommandException;
import io.quorate.command.ServerOption;
import io.quorate.installation.ConfiguredServer;
import io.quorate.installation.JvmFlags;
import io.quorate.migrate.MigrationPlan.Planned;
import io.quorate.model.ServerId;
import io.quorate.probe.ServerEntry;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.configuration.MyId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A plan for servers that all run on this machine: each is identified by its zoo.cfg, stopped by a signal, and
/// started by the scripts.
final class LocalPlan {
    /// In place of a command: sends TERM to the process.
    static final String END_PROCESS = "(send TERM to its process)";

    private LocalPlan() {}

    /// @param apacheHome the directory of ZooKeeper or Kafka; null if there is no way back
    /// @param tls whether the servers are asked with TLS
    static MigrationPlan of(List<Path> configs, @Nullable Path apacheHome, boolean tls) {
        List<Planned> servers = new ArrayList<>();
        Map<String, String> commands = new TreeMap<>();
        for (Path config : configs) {
            Path file = config.toAbsolutePath().normalize();
            Planned server = planned(file, tls);
            servers.add(server);
            String before = "server." + server.id() + ".";
            commands.put(before + "apache.stop", END_PROCESS);
            commands.put(before + "quorate.stop", END_PROCESS);
            commands.put(before + "quorate.start", quorateStart(file));
            if (apacheHome != null) {
                addApacheCommands(before, apacheHome, file, commands);
            }
        }
        return new MigrationPlan(servers, commands);
    }

    private static void addApacheCommands(String prefix, Path home, Path file, Map<String, String> commands) {
        Path script = home.resolve("bin/zkServer.sh");
        Path ofKafka = home.resolve("bin/zookeeper-server-start.sh");
        if (!Files.exists(script) && Files.isExecutable(ofKafka)) {
            commands.put(prefix + "apache.start", quoted(ofKafka) + " -daemon " + quoted(file));
            commands.put(
                    "apache.version",
                    quoted(home.resolve("bin/kafka-run-class.sh")) + " org.apache.zookeeper.version.VersionInfoMain");
        } else {
            commands.put(prefix + "apache.start", quoted(script) + configOption(file) + " start " + quoted(file));
            commands.put("apache.version", quoted(script) + " version " + quoted(file));
        }
    }

    /// Without it, the script reads the JVM's options from its own `conf` directory.
    private static String configOption(Path file) {
        return JvmFlags.filesBeside(file).isEmpty() ? "" : " --config " + quoted(file.resolveSibling(""));
    }

    private static Planned planned(Path file, boolean tls) {
        try {
            ConfiguredServer configured = ConfiguredServer.read(file, null, null);
            Path data = configured.data();
            if (data == null) {
                throw new CommandException(file + " has no dataDir.");
            }
            ServerId own = MyId.read(data);
            long id = own == null ? 0 : own.value();
            return new Planned(
                    id, ServerOption.parse(address(configured, id, tls)).getFirst(), file);
        } catch (IOException | InvalidConfigException failure) {
            throw new CommandException("Cannot find out which server " + file + " belongs to: " + failure.getMessage()
                    + ". `quorate doctor " + quoted(file) + "` says more.");
        }
    }

    /// The port for TLS clients if `tls` asks for it, or if there is no other.
    private static String address(ConfiguredServer configured, long id, boolean tls) {
        Optional<ServerEntry> line = configured.servers().stream()
                .filter(server -> server.id() == id)
                .findFirst();
        Optional<String> plain = address(configured, "clientPort", line.map(ServerEntry::clientAddress));
        Optional<String> secure = address(configured, "secureClientPort", line.map(ServerEntry::secureClientAddress));
        return (tls ? secure.or(() -> plain) : plain.or(() -> secure)).orElse("localhost:2181");
    }

    /// @param inLine the same address in the line of the server
    private static Optional<String> address(ConfiguredServer configured, String key, Optional<String> inLine) {
        String port = configured.setting(
                key,
                inLine.map(text -> text.substring(text.lastIndexOf(':') + 1)).orElse(""));
        String listedHost = inLine.filter(text -> text.contains(":"))
                .map(text -> text.substring(0, text.lastIndexOf(':')))
                .orElse("localhost");
        String host = configured.setting(key + "Address", listedHost);
        return port.isEmpty()
                ? Optional.empty()
                : Optional.of((host.equals("0.0.0.0") ? "localhost" : host) + ":" + port);
    }

    /// The script, or, in a checkout, a background process.
    private static String quorateStart(Path file) {
        Path script = Path.of(System.getProperty("quorate.home", "."), "bin", "zkServer.sh");
        Path directory = file.resolveSibling("");
        if (Files.isExecutable(script)) {
            return quoted(script) + " --config " + quoted(directory) + " start " + quoted(file);
        }
        String command = System.getProperty("quorate.command", "quorate");
        return "ZOOCFGDIR=" + quoted(directory) + " nohup " + quoted(Path.of(command)) + " server " + quoted(file)
                + " >> " + quoted(directory.resolve("quorate.out")) + " 2>&1 < /dev/null &";
    }
}
