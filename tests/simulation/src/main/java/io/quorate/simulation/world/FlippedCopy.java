package io.quorate.simulation.world;

import io.quorate.replica.Recovered;
import io.quorate.simulation.report.Guarantee;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.log.LogReader;
import io.quorate.storage.memory.BitFlip;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.storage.snapshot.SnapshotFile;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// I-RECOVERY, I-PURGE: after a bit flip in the newest snapshot or log, a server recovers the same tree or does not
/// vote. If it can do without the damaged file, it still can after a purge.
///
/// The faults of a plan seldom hit these two files, because a directory has many others. This check damages a copy of
/// the disk, and so does not change the run.
final class FlippedCopy {
    private static final Path SNAPSHOTS = Machine.DATA.resolve("version-2");
    private static final Path LOGS = Machine.LOGS.resolve("version-2");

    private final World world;
    private final Machine machine;
    private final Tree expected;
    private final StorageSettings settings;
    private final FaultyDisk files;

    /// Not one of the run's generators.
    private final RandomGenerator random;

    private FlippedCopy(World world, Machine machine, Tree expected) {
        this.world = world;
        this.machine = machine;
        this.expected = expected;
        settings = ServerProcess.storage(world.setting(), machine.diskState().mayBeNew());
        files = machine.disk().copy();
        random = new SplittableRandom(
                world.scheduler().nowNanos() + machine.disk().operations());
    }

    /// Call it right after a start has recovered the disk: then the log has no torn end.
    static void check(World world, Machine machine, Recovered recovered) {
        if (machine.isForeign() || machine.diskState().wasEverDamaged() || !recovered.mayVote()) {
            return;
        }
        try {
            new FlippedCopy(world, machine, recovered.tree()).check();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void check() throws IOException {
        BitFlip flip = random.nextBoolean() ? flipInSnapshot() : flipInLog();
        if (flip == null) {
            return;
        }
        DataDirectory directory = DataDirectory.open(files, Machine.DATA, Machine.LOGS, settings);
        Tree found = recover(directory);
        if (found == null) {
            world.count("flipped copy: rejected");
            return;
        }
        world.count("flipped copy: recovered");
        compare(Guarantee.I_RECOVERY, "a flip of " + flip, found);
        directory.purge(1);
        Tree purged = recover(DataDirectory.open(files.copy(), Machine.DATA, Machine.LOGS, settings));
        compare(Guarantee.I_PURGE, "a flip of " + flip + " and a purge", purged);
    }

    private @Nullable BitFlip flipInSnapshot() throws IOException {
        List<SnapshotFile> snapshots = SnapshotFile.in(files, SNAPSHOTS);
        if (snapshots.isEmpty()) {
            return null;
        }
        Path newest = snapshots.getFirst().path();
        return flipBefore(newest, files.size(newest));
    }

    /// Leaves out the last record, where damage may look like a torn write.
    private @Nullable BitFlip flipInLog() throws IOException {
        List<LogFile> logs = LogFile.in(files, LOGS);
        if (logs.isEmpty()) {
            return null;
        }
        long lastRecordOffset = 0;
        try (LogReader reader = LogReader.open(files, logs.getLast(), settings.maxRecordBytes())) {
            for (long offset = reader.validBytes(); reader.next() != null; offset = reader.validBytes()) {
                lastRecordOffset = offset;
            }
        }
        return flipBefore(logs.getLast().path(), lastRecordOffset);
    }

    private @Nullable BitFlip flipBefore(Path file, long end) {
        if (end == 0) {
            return null;
        }
        byte[] content = files.contentOf(file);
        BitFlip flip = new BitFlip(file, random.nextInt((int) end), random.nextInt(Byte.SIZE), content.length);
        content[flip.offset()] ^= (byte) (1 << flip.bit());
        files.put(file, content);
        return flip;
    }

    /// Null if the server would refuse to start, or would not vote.
    private @Nullable Tree recover(DataDirectory directory) {
        try {
            Recovered recovered = machine.recover(directory, machine.storedConfigurations());
            return recovered.mayVote() ? recovered.tree() : null;
        } catch (StorageFailure _) {
            return null;
        }
    }

    private void compare(Guarantee guarantee, String fault, @Nullable Tree found) {
        if (found == null
                || !found.zxid().equals(expected.zxid())
                || !found.digest().equals(expected.digest())) {
            throw guarantee.violation(
                    "after %s, server %s would recover %s instead of %s",
                    fault, machine.id(), found == null ? "nothing" : describe(found), describe(expected));
        }
    }

    private static String describe(Tree tree) {
        return "the tree at %s with digest %x"
                .formatted(tree.zxid(), tree.digest().treeDigest());
    }
}
