package io.quorate.simulation.scenario;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.replica.FailoverSettings;
import io.quorate.replica.GuardSettings;
import io.quorate.simulation.world.DataFiles;
import io.quorate.storage.directory.LogLocation;
import io.quorate.storage.memory.FaultyDisk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// What an operator or an accident has left in the directories of one of three servers.
enum DirectoryState {
    CURRENT,
    OLDER_COPY,
    EMPTY,
    /// The logs and snapshots are those of an older copy.
    LOGS_REPLACED,
    LOGS_DELETED,
    NO_LOG_DIRECTORY,
    DAMAGED,
    OTHER_MEMBER,
    OTHER_ENSEMBLE,
    STANDALONE,
    /// Of a standalone server that was started several times, as by a package, and never used.
    UNUSED,
    /// From an older ensemble, with only the files that ZooKeeper writes.
    IMPORTED,
    ABSENT;

    static final Path DATA = Path.of("/data");
    static final Path LOGS = Path.of("/logs");

    /// The directories of an ensemble that was killed. Each server's older copy is from another moment.
    private record Source(List<Map<Path, byte[]>> older, List<Map<Path, byte[]>> current) {
        static final Source IMPORTED = of("imported", 3, 0, 0);
        static final Source STANDALONE = of("standalone", 1, 1, 1);
        static final Source OWN = of("own", 3, 2, 1);
        static final Source OTHER = of("other", 3, 3, 2);

        static final List<Map<Path, byte[]>> UNUSED = List.of(unused(1), unused(2), unused(3));

        static Map<Path, byte[]> unused(int restarts) {
            Scenario scenario = ensemble(1, 3, 10 + restarts).startAll();
            for (int i = 0; i < restarts; i++) {
                scenario.restart(1);
            }
            scenario.pass(1);
            return filesOn(scenario.machine(1).disk());
        }

        /// The zxids of the sources collide.
        static Source of(String name, int servers, int day, int restarts) {
            Scenario scenario = ensemble(servers, day, 1).startAll();
            List<Map<Path, byte[]>> older = new ArrayList<>();
            for (int server : scenario.allServers()) {
                new LogLocation(scenario.machine(server).disk(), DATA, LOGS).record();
                write(scenario, "/%s-%d".formatted(name, server));
                older.add(filesOn(scenario.machine(server).disk()));
                if (server <= restarts) {
                    scenario.restart(scenario.allServers());
                }
            }
            write(scenario, "/" + name + "-damaged");
            write(scenario, "/" + name + "-last");
            List<Map<Path, byte[]>> current = new ArrayList<>();
            for (int server : scenario.allServers()) {
                current.add(filesOn(scenario.machine(server).disk()));
            }
            return new Source(older, current);
        }
    }

    /// Stopped servers with the shipped defaults, whose clocks show the given day.
    static Scenario ensemble(int servers, int day, long seed) {
        Scenario scenario = Scenario.unchecked(servers, seed, settings -> {
            settings.failover = FailoverSettings.DEFAULT;
            settings.guards = new GuardSettings(true, 0);
            settings.snapCount = 6;
        });
        scenario.world().endRareDelays();
        for (int server : scenario.allServers()) {
            scenario.faults().jumpClock(server, TimeUnit.DAYS.toMillis(day));
        }
        return scenario;
    }

    /// Returns when the servers have exchanged their marks.
    static void write(Scenario scenario, String path) {
        ScriptedClient client = scenario.client(scenario.leader());
        client.create(path);
        client.closeSession();
        scenario.pass(1);
    }

    Map<Path, byte[]> files(int server) {
        int index = server - 1;
        Map<Path, byte[]> files = new TreeMap<>(
                switch (this) {
                    case EMPTY, ABSENT -> Map.of();
                    case OLDER_COPY -> Source.OWN.older.get(index);
                    case OTHER_MEMBER -> Source.OWN.current.get(server % 3);
                    case OTHER_ENSEMBLE -> Source.OTHER.current.get(index);
                    case STANDALONE -> Source.STANDALONE.current.getFirst();
                    case UNUSED -> Source.UNUSED.get(index);
                    case IMPORTED -> Source.IMPORTED.current.get(index);
                    default -> Source.OWN.current.get(index);
                });
        switch (this) {
            case LOGS_DELETED -> files.keySet().removeIf(DirectoryState::hasZnodes);
            case LOGS_REPLACED -> {
                files.keySet().removeIf(DirectoryState::hasZnodes);
                OLDER_COPY.files(server).forEach(files::putIfAbsent);
            }
            case NO_LOG_DIRECTORY -> files.keySet().removeIf(file -> file.startsWith(LOGS));
            case IMPORTED ->
                files.keySet()
                        .removeIf(file -> !hasZnodes(file) && !file.toString().endsWith("Epoch"));
            case DAMAGED ->
                files.replaceAll((_, content) -> new String(content, ISO_8859_1)
                        .replace("own-damaged", "own-DAMAGED")
                        .getBytes(ISO_8859_1));
            default -> {}
        }
        return files;
    }

    /// Whether a server cannot vote with the znodes in these files.
    boolean isIncomplete() {
        return this == LOGS_REPLACED || this == NO_LOG_DIRECTORY || this == DAMAGED;
    }

    boolean isOfNoEnsemble() {
        return this == EMPTY || this == STANDALONE || this == UNUSED || this == ABSENT;
    }

    private static boolean hasZnodes(Path file) {
        return String.valueOf(file.getFileName()).matches("(log|snapshot)\\..*");
    }

    static Map<Path, byte[]> filesOn(FaultyDisk disk) {
        return new DataFiles(disk).contents();
    }
}
