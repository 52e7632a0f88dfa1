package io.quorate.simulation.fuzz;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The fuzz targets. Each accepts arbitrary bytes, and throws if a decoder violates its contract.
@SuppressWarnings("ImmutableEnumChecker") // the functions have no state
enum Target {
    HANDSHAKE(20_000, ClientTargets::handshake, ClientSeeds::handshakes),
    REQUEST(40_000, ClientTargets::request, ClientSeeds::requests),
    REPLY(40_000, ClientTargets::reply, ClientSeeds::replies),
    FROM_LEADER(4_000, PeerTargets::fromLeader, PeerSeeds::fromLeader),
    FROM_LEARNER(4_000, PeerTargets::fromLearner, PeerSeeds::fromLearner),
    HELLO(10_000, PeerTargets::hello, PeerSeeds::hellos),
    NOTIFICATION(20_000, PeerTargets::notification, PeerSeeds::notifications),
    TXN(10_000, TxnTargets::txn, FileSeeds::txns),
    HISTORY(4_000, TxnTargets::history, FileSeeds::histories),
    SNAPSHOT_FILE(4_000, SnapshotTargets::file, FileSeeds::snapshotFiles),
    SNAPSHOT_BODY(4_000, SnapshotTargets::body, FileSeeds::snapshotBodies),
    SNAPSHOT_STREAM(4_000, SnapshotTargets::stream, FileSeeds::snapshotStreams),
    DIRECTORY(1_500, DirectoryTarget::directory, FileSeeds::directories),
    // The seeds of these targets are text, and exist only as files.
    CONFIGURATION(1_500, ConfigurationTarget::configuration, _ -> {}),
    PATH(20_000, TextTargets::path, _ -> {}),
    ACL(20_000, TextTargets::acl, _ -> {}),
    CONNECT_STRING(20_000, TextTargets::connectString, _ -> {});

    interface Step<T> {
        void accept(T argument) throws Exception;
    }

    private final int testRounds;
    private final Step<byte[]> check;
    private final Step<Seeds> seeding;

    Target(int testRounds, Step<byte[]> check, Step<Seeds> seeding) {
        this.testRounds = testRounds;
        this.check = check;
        this.seeding = seeding;
    }

    /// The target's name on the command line and in the corpus.
    String targetName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// The number of mutated inputs that the regular tests try.
    int testRounds() {
        return testRounds;
    }

    /// The stored inputs. Sorted by name, because the order of a directory listing is undefined.
    SortedMap<String, byte[]> corpus() throws IOException {
        SortedMap<String, byte[]> inputs = new TreeMap<>();
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/fuzz", targetName()))) {
            for (Path file : files.toList()) {
                inputs.put(String.valueOf(file.getFileName()), Files.readAllBytes(file));
            }
        }
        return inputs;
    }

    void run(byte[] input) throws Exception {
        check.accept(input);
    }

    void addSeedsTo(Seeds seeds) throws Exception {
        seeding.accept(seeds);
    }

    static Target named(String targetName) {
        for (Target target : values()) {
            if (target.targetName().equals(targetName)) {
                return target;
            }
        }
        throw new IllegalArgumentException("there is no target '" + targetName + "'; expected one of "
                + Arrays.stream(values()).map(Target::targetName).collect(Collectors.joining(", ")));
    }
}
