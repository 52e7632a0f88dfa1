package io.quorate.migrate;

import static io.quorate.model.ShellWord.quoted;

import io.quorate.command.ClientConfiguration;
import io.quorate.command.LocalFiles;
import io.quorate.command.Sentences;
import io.quorate.doctor.checks.PeerSecurityCheck;
import io.quorate.doctor.checks.RunningEnsembleCheck;
import io.quorate.doctor.findings.Findings;
import io.quorate.installation.ApacheAdminServer;
import io.quorate.installation.ConfiguredServer;
import io.quorate.installation.ForeignConfig;
import io.quorate.migrate.MigrationPlan.Planned;
import io.quorate.probe.RunningServer;
import io.quorate.probe.ServerEntry;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.configuration.SampleDataDir;
import io.quorate.runtime.configuration.ServerConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks before the first server is stopped.
record PreflightCheck(MigrationPlan plan, Direction direction, EnsembleStatus ensemble, Findings findings) {
    /// Keys that Apache's servers read only as JVM options, not from the file.
    private static final List<String> JVM_ONLY_KEYS = List.of(
            "jute.maxbuffer",
            "readonlymode.enabled",
            "znode.container.checkIntervalMs",
            "znode.container.maxPerMinute",
            "znode.container.maxNeverUsedIntervalMs");

    /// @param heapBytes the heap of the new servers, if the operator has named it
    void examine(ClientConfiguration client, OptionalLong heapBytes) throws IOException, InterruptedException {
        List<ConfiguredServer> configurations = configurations();
        RunningEnsembleCheck.checkDuringMigration(
                ApacheAdminServer.withDigests(ensemble.servers(), configurations), configurations, findings);
        versions();
        members();
        new MachineCheck(plan, direction, ensemble, findings).examine();
        if (direction == Direction.BACK) {
            TreeCheck.examine(ensemble, client, findings);
        } else {
            MemoryCheck.examine(plan, ensemble, heapBytes, findings);
        }
        commands();
    }

    // ---- configurations

    private List<ConfiguredServer> configurations() throws IOException, InterruptedException {
        List<ConfiguredServer> configurations = new ArrayList<>();
        for (Planned server : plan.servers()) {
            Path config = server.config();
            if (config == null) {
                continue;
            }
            Findings.Place file = findings.at(config);
            if (!Files.isReadable(config)) {
                file.error("It cannot be read; it was to be the configuration of " + server.name() + ".", "");
                continue;
            }
            ConfiguredServer configured = ConfiguredServer.read(config, null, null);
            configurations.add(configured);
            buffer(configured, file);
            if (direction == Direction.TO_QUORATE) {
                supported(server, config, configured, file);
                peerSecurity(server, configured);
            } else {
                knownToApache(config, configured, file);
            }
            same(server, configured, file);
            if (!direction.isDone(ensemble.of(server))
                    && LocalPlan.END_PROCESS.equals(plan.command(server, direction.stop()))) {
                new ProcessCheck(direction, configured, config, file).examine();
            }
        }
        if (configurations.isEmpty() && direction == Direction.TO_QUORATE) {
            findings.warning(
                    "the plan",
                    "It names no configuration, so it was not checked whether Quorate supports all settings.",
                    "Copy each zoo.cfg to this machine and name it: server.1.config=zk1.cfg.");
        }
        return configurations;
    }

    /// Reads the configuration as a server would. The directories of other machines are replaced by temporary ones.
    private void supported(Planned server, Path config, ConfiguredServer configured, Findings.Place file)
            throws IOException {
        Path stage = Files.createTempDirectory("quorate-migrate");
        try {
            Files.writeString(stage.resolve("myid"), server.id() + "\n");
            Map<String, String> entries = new TreeMap<>(configured.entries());
            entries.put("dataDir", stage.toString());
            if (!Files.isReadable(Path.of(entries.getOrDefault("dynamicConfigFile", stage.toString())))) {
                // The list is in a file on another machine; take it from the running servers.
                entries.remove("dynamicConfigFile");
                ensemble.of(server)
                        .members()
                        .forEach(member -> entries.put("server." + member.id(), member.specification()));
            }
            Path copy = Files.writeString(
                    stage.resolve("zoo.cfg"),
                    entries.entrySet().stream()
                            .map(entry ->
                                    entry.getKey() + "=" + entry.getValue().replace("\\", "\\\\") + "\n")
                            .collect(Collectors.joining()),
                    StandardCharsets.ISO_8859_1);
            ForeignConfig read = ForeignConfig.read(copy, configured.flags().properties());
            if (read.jaasAssumed()) {
                file.note(ForeignConfig.JAAS_UNCHECKED, ForeignConfig.JAAS_REMEDY);
            }
            for (String warning : read.config().warnings()) {
                // `quorate doctor` reports it as a note as well.
                file.note(warning, "");
            }
        } catch (InvalidConfigException refusal) {
            file.error(
                    "A server of Quorate would not start: " + refusal.getMessage() + ".",
                    "Change it on all servers first, or stay with Apache's.");
        } finally {
            LocalFiles.deleteAll(stage);
        }
        if (Files.exists(config.resolveSibling("java.env"))) {
            file.note(
                    "There is a java.env beside it.",
                    "Run `quorate doctor " + quoted(config)
                            + "` on its machine: it knows the options that Java no longer has.");
        }
    }

    /// A server is on this machine if its myid is.
    private void peerSecurity(Planned server, ConfiguredServer configured) throws InterruptedException {
        ServerConfig config = configured.config();
        if (config != null && config.membership().self().value() == server.id()) {
            PeerSecurityCheck.check(List.of(configured), true, findings);
        } else {
            PeerSecurityCheck.noteOtherMachine(configured, findings);
        }
    }

    private void knownToApache(Path config, ConfiguredServer configured, Findings.Place file) {
        for (String key : List.of("dataDir", "dataLogDir")) {
            if (SampleDataDir.isBesideConfig(config, key)) {
                file.error(
                        "Apache's servers do not know ${configDir}, and would start without the data in " + key + ".",
                        "Write the full path.");
            }
        }
        if (configured.entries().containsKey("quorum.auth.secretPath")) {
            file.error(
                    "Apache's servers ignore quorum.auth.secretPath: they would neither log in, nor require a login.",
                    "Remove the secret first, by the steps in docs/ensemble.md in reverse order. Then set up TLS or"
                            + " SASL between the servers.");
        }
        if (configured.sets("hardened", "true")
                && !configured.sets("enforce.auth.enabled", "true")
                && !configured.sets("sessionRequireClientSASLAuth", "true")) {
            file.error(
                    "Apache's servers ignore hardened=true: they would not require a login, nor a token for HTTP.",
                    "Add enforce.auth.enabled=true and enforce.auth.schemes (digest, sasl or x509), and protect the"
                            + " HTTP port. To give up the protection instead, remove the key.");
        }
        if (configured.entries().containsKey("reconfigDirectory")) {
            file.warning(
                    "Apache's servers ignore reconfigDirectory, which has the current members after a reconfig.",
                    "Copy the members from there into this file.");
        }
        for (String key : JVM_ONLY_KEYS) {
            if (configured.entries().containsKey(key)
                    && !(key.equals("jute.maxbuffer") && configured.isBufferOnlyInFile())) {
                file.warning(
                        key + " is set in the file, where Apache's servers do not read it.",
                        "Pass it to them as -D" + key + "="
                                + configured.entries().get(key) + " (SERVER_JVMFLAGS in java.env).");
            }
        }
    }

    /// Quorate's servers read `jute.maxbuffer` from the file, Apache's do not.
    private void buffer(ConfiguredServer configured, Findings.Place file) {
        if (!configured.isBufferOnlyInFile()) {
            return;
        }
        String value = configured.entries().get("jute.maxbuffer");
        String remedy = "Set -Djute.maxbuffer=" + value + " in SERVER_JVMFLAGS (java.env) on every server, and restart"
                + " each before you begin.";
        String what = direction == Direction.TO_QUORATE
                ? " has no effect in the file on Apache's servers. While one of them is in the ensemble, writes that"
                        + " it cannot read are refused."
                : " is set in the file, where Apache's servers do not read it: they would not start on larger txns"
                        + " and znodes, nor follow a leader that has them.";
        file.warning("jute.maxbuffer=" + value + what, remedy);
    }

    private void same(Planned server, ConfiguredServer configured, Findings.Place file) {
        RunningServer running = ensemble.of(server);
        for (String key : List.of("clientPort", "tickTime", "initLimit", "syncLimit")) {
            String there = running.setting(key).orElse("");
            String here = configured.entries().getOrDefault(key, "");
            if (!there.isEmpty() && !here.isEmpty() && !there.equals(here)) {
                file.warning(
                        key + " is " + here + " in it, and " + there + " on the running " + server.name() + ".",
                        "Is it the right file? Change one thing at a time.");
            }
        }
    }

    // ---- the running ensemble

    private void versions() {
        for (RunningServer server : ensemble.servers()) {
            String version = server.version().orElse("");
            if (server.isApacheBefore("3.5.0")) {
                findings.error(
                        server.name(),
                        "It is Apache ZooKeeper " + version + ", which is not supported in one ensemble with Quorate.",
                        "Upgrade all servers to the newest 3.9 first.");
            } else if (server.isApacheBefore("3.8.0")) {
                findings.warning(
                        server.name(),
                        "It is Apache ZooKeeper " + version + "; most tests of mixed ensembles run 3.8, 3.9 and 3.10.",
                        "You can continue. If you cannot upgrade it, try the migration on a copy first.");
            }
        }
    }

    private void members() {
        List<Long> planned = plan.servers().stream().map(Planned::id).toList();
        for (Planned server : plan.servers()) {
            RunningServer running = ensemble.of(server);
            if (running.id().isPresent()
                    && !running.members().isEmpty()
                    && running.id().getAsLong() != server.id()) {
                findings.error(
                        running.name(),
                        "The plan says that it is server " + server.id() + ", and it says that it is server "
                                + running.id().getAsLong() + ".",
                        "Correct the plan.");
            }
            String missing = Sentences.list(running.members().stream()
                    .filter(member -> !planned.contains(member.id()))
                    .map(ServerEntry::text));
            if (!missing.isEmpty()) {
                findings.error(
                        running.name(),
                        "Its ensemble has servers that the plan does not name: " + missing + ".",
                        "Name all of them: nothing is replaced while one is not in step.");
            }
        }
        long voters = ensemble.servers().stream()
                .mapToLong(RunningServer::voters)
                .max()
                .orElse(0);
        if (plan.servers().size() < 3 || voters == 2) {
            findings.warning(
                    "the plan",
                    "With fewer than three voters nothing can be written while one is replaced.",
                    "Choose a quiet hour; clients wait, and continue if it takes less than their session timeout.");
        }
    }

    // ---- the plan

    private void commands() {
        String missing = Sentences.list(Stream.of(direction.stop(), direction.start())
                .filter(action -> !plan.without(action).isEmpty())
                .map(action -> action + " for " + numbers(plan.without(action))));
        if (!missing.isEmpty()) {
            findings.error("the plan", "Commands are missing: " + missing + ".", "Add the commands.");
        }
        Direction back = direction.opposite();
        boolean wayBack = plan.without(back.stop()).isEmpty()
                && plan.without(back.start()).isEmpty();
        if (!wayBack) {
            findings.warning(
                    "the plan",
                    "It has no commands to go back (" + back.stop() + ", " + back.start() + ").",
                    "Add the commands (with --local: --apache DIR) before you start.");
        }
    }

    private static String numbers(List<Long> ids) {
        return (ids.size() == 1 ? "server " : "servers ") + Sentences.list(ids.stream());
    }
}
