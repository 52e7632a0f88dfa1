package io.quorate.simulation.fuzz;

import java.util.Arrays;
import java.util.stream.Collectors;

/// The fuzz targets. Each accepts arbitrary bytes, and throws if a decoder violates its contract.
@SuppressWarnings("ImmutableEnumChecker") // the functions have no state
enum Target {
    HANDSHAKE("handshake", 20_000, ClientTargets::handshake, ClientSeeds::handshakes),
    REQUEST("request", 40_000, ClientTargets::request, ClientSeeds::requests),
    REPLY("reply", 40_000, ClientTargets::reply, ClientSeeds::replies),
    FROM_LEADER("from-leader", 4_000, PeerTargets::fromLeader, PeerSeeds::fromLeader),
    FROM_LEARNER("from-learner", 4_000, PeerTargets::fromLearner, PeerSeeds::fromLearner),
    HELLO("hello", 10_000, PeerTargets::hello, PeerSeeds::hellos),
    NOTIFICATION("notification", 20_000, PeerTargets::notification, PeerSeeds::notifications),
    TXN("txn", 10_000, TxnTargets::txn, FileSeeds::txns),
    HISTORY("history", 4_000, TxnTargets::history, FileSeeds::historyChecker),
    SNAPSHOT_FILE("snapshot-file", 4_000, SnapshotTargets::file, FileSeeds::snapshotFiles),
    SNAPSHOT_BODY("snapshot-body", 4_000, SnapshotTargets::body, FileSeeds::snapshotBodies),
    SNAPSHOT_STREAM("snapshot-stream", 4_000, SnapshotTargets::stream, FileSeeds::snapshotStreams),
    DIRECTORY("directory", 1_500, DirectoryTarget::directory, FileSeeds::directories),
    // The seeds of these targets are text, and exist only as files.
    CONFIGURATION("configuration", 1_500, ConfigurationTarget::configuration, _ -> {}),
    PATH("path", 20_000, TextTargets::path, _ -> {}),
    ACL("acl", 20_000, TextTargets::acl, _ -> {}),
    CONNECT_STRING("connect-string", 20_000, TextTargets::connectString, _ -> {});

    interface Step<T> {
        void accept(T argument) throws Exception;
    }

    private final String targetName;
    private final int testRounds;
    private final Step<byte[]> check;
    private final Step<Seeds> seeding;

    Target(String targetName, int testRounds, Step<byte[]> check, Step<Seeds> seeding) {
        this.targetName = targetName;
        this.testRounds = testRounds;
        this.check = check;
        this.seeding = seeding;
    }

    /// The target's name on the command line and in the corpus.
    String targetName() {
        return targetName;
    }

    /// The number of mutated inputs that the regular tests try.
    int testRounds() {
        return testRounds;
    }

    void run(byte[] input) throws Exception {
        check.accept(input);
    }

    void addSeedsTo(Seeds seeds) throws Exception {
        seeding.accept(seeds);
    }

    static Target named(String targetName) {
        for (Target target : values()) {
            if (target.targetName.equals(targetName)) {
                return target;
            }
        }
        throw new IllegalArgumentException("there is no target '" + targetName + "'; expected one of "
                + Arrays.stream(values()).map(Target::targetName).collect(Collectors.joining(", ")));
    }

    @Override
    public String toString() {
        return targetName;
    }
}
