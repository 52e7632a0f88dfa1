package io.quorate.container;

import io.quorate.command.CommandException;
import io.quorate.storage.directory.HistoryEnd;
import io.quorate.storage.directory.LogLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Refuses a start that a server would accept, but that would lose data or split an ensemble.
///
/// @param keys the entries of the file `config`
record StartGuards(Container container, Dialect dialect, String config, Map<String, String> keys) {
    /// The ports of a server, in the list of any dialect. A bar is followed by a further address of the same server.
    private static final Pattern MEMBER = Pattern.compile(":[0-9]+:[0-9]++(?!\\|)");

    private static final String START_EMPTY = "QUORATE_START_EMPTY";
    private static final String IPV6_ADDRESS = "\\[[^\\]]*\\]";

    private String data() {
        return keys.getOrDefault("dataDir", "");
    }

    private String logs() {
        String logs = keys.getOrDefault("dataLogDir", "");
        return logs.isEmpty() ? data() : logs;
    }

    void check() throws IOException {
        if (data().isEmpty()) {
            throw new CommandException("dataDir is not set in " + config + ".");
        }
        checkNotAlone();
        checkAccess(data());
        checkAccess(logs());
        if (!container.hasHistory(data()) && !container.hasLogs(logs())) {
            checkNoDataElsewhere();
        } else if (!container.hasLogs(logs()) && !container.hasLogs(data())) {
            checkNoLogsAreMissing();
        }
    }

    /// The file with which an operator confirms, also to the server, that txns are missing.
    static boolean isInitialized(Container container, String data) {
        return container.exists(data + "/initialize");
    }

    private boolean isEnsemble() {
        return keys.containsKey("dynamicConfigFile")
                || keys.keySet().stream()
                                .filter(key -> key.matches("server\\.[0-9]+"))
                                .count()
                        > 1;
    }

    private void checkNotAlone() {
        if (isEnsemble()) {
            return;
        }
        for (String variable : List.of("ZOO_SERVERS", "ZOOKEEPER_SERVERS")) {
            String list = dialect.variables().get(variable).replaceAll(IPV6_ADDRESS, "host");
            long members = MEMBER.matcher(list).results().count();
            if (members > 1) {
                throw new CommandException(variable + " lists " + members + " servers, but with " + config
                        + " this one would run alone: " + howToListServers() + ", or unset the variable.");
            }
        }
    }

    private String howToListServers() {
        return switch (dialect) {
            case OfficialDialect official ->
                "remove that file if you have mounted it, write ZOO_SERVERS as"
                        + " 'server.1=HOST:2888:3888;2181 server.2=...'";
            case BitnamiDialect bitnami ->
                "remove that file if you have mounted it, write ZOO_SERVERS as 'HOST:2888:3888,HOST:...'";
            case ConfluentDialect confluent -> "write ZOOKEEPER_SERVERS as 'HOST:2888:3888;HOST:...'";
        };
    }

    /// Files that this user cannot list would pass the other checks.
    private void checkAccess(String directory) throws IOException {
        Path existing = Path.of(Container.versioned(directory)).toAbsolutePath();
        while (!container.exists(existing.toString()) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        Path file = container.file(existing.toString());
        if (!Files.isWritable(file) || !Files.isReadable(file)) {
            throw new CommandException("The server's user cannot write to " + existing + ", which belongs to user "
                    + Files.getAttribute(file, "unix:uid") + ": mount a writable volume at " + directory
                    + ", and run the container as its owner.");
        }
    }

    private void checkNoDataElsewhere() throws IOException {
        if (container.variables().isYes(START_EMPTY)) {
            return;
        }
        List<String> found = new ArrayList<>(places());
        found.removeIf(place -> !container.hasHistory(place));
        for (String place : new DataSearch(container).directories()) {
            if (!isEnsemble() || isOfThisMember(place)) {
                found.add(place);
            }
        }
        if (!found.isEmpty()) {
            throw new CommandException("There are data in " + Container.versioned(found.getFirst())
                    + ", but this server would start empty in " + data() + ": mount them there or, if they are not"
                    + " this server's, set " + START_EMPTY + "=true.");
        }
        if (dialect instanceof ConfluentDialect && new ConfluentVolumes(container).mayHaveHeld(data())) {
            throw new CommandException("This server would start empty, but Confluent's image may have left its data in"
                    + " anonymous volumes: mount them at " + ConfluentDialect.DATA + " and " + ConfluentDialect.LOGS
                    + " (see docs/containers.md) or, if there are no data to keep, set " + START_EMPTY + "=true.");
        }
    }

    /// Members may share a volume, and a new one may have the volume with the backups.
    private boolean isOfThisMember(String place) throws IOException {
        if (!Files.isReadable(container.file(place + "/myid"))) {
            boolean isBackup = container.exists(place + "/index");
            return !isBackup && (container.hasSnapshots(place) || !container.hasLogs(place));
        }
        String own = new IdFile(container, data()).read();
        return new IdFile(container, place)
                .read()
                .equals(
                        own.isEmpty()
                                ? dialect.variables()
                                        .get(dialect.idVariable(), "1")
                                        .strip()
                                : own);
    }

    private void checkNoLogsAreMissing() throws IOException {
        for (String place : places()) {
            if (container.hasLogs(place) && !container.hasSnapshots(place)) {
                throw new CommandException("The txn logs for the snapshots in " + data() + " are in " + place
                        + ", but the server would look in " + logs() + ": set dataLogDir=" + place + " in " + config
                        + ", or mount them at " + logs() + ".");
            }
        }
        // A member that has this file notices the loss itself, and heals. It need not wait for its log, as the volumes
        // of a container are mounted before it starts.
        if (isEnsemble()
                && container.exists(Container.versioned(data()) + "/" + HistoryEnd.NAME)
                && !container.hasRunZooKeeper(data())) {
            Files.deleteIfExists(container.file(Container.versioned(data()) + "/" + LogLocation.NAME));
            return;
        }
        // Every server creates that directory at its start, also if it never writes a txn.
        if (!container.exists(Container.versioned(logs()))
                && !container.isSame(data(), logs())
                && !isInitialized(container, data())) {
            throw new CommandException(data() + " has snapshots, but their txn logs are missing in " + logs()
                    + ": mount the logs there or, to lose the writes after the last snapshot, create the file "
                    + data() + "/initialize.");
        }
    }

    /// Where the images keep data, and where those appear if a volume is mounted one level off.
    private List<String> places() {
        return List.of(
                OfficialDialect.DATA,
                OfficialDialect.LOGS,
                BitnamiDialect.DATA,
                ConfluentDialect.DATA,
                ConfluentDialect.LOGS,
                container.variables().direct("ZOO_DATA_DIR", OfficialDialect.DATA),
                container.variables().direct("ZOO_DATA_LOG_DIR", OfficialDialect.LOGS),
                "/bitnami/zookeeper",
                "/var/lib/zookeeper",
                data() + "/data",
                data() + "/zookeeper/data");
    }
}
