package io.quorate.backup;

import io.quorate.model.Zxid;
import io.quorate.replica.LinkId;
import io.quorate.runtime.disk.TreeReceiver;
import io.quorate.runtime.disk.TreeRecovery;
import io.quorate.storage.DataDirectory;
import io.quorate.storage.RealDisk;
import io.quorate.storage.StorageSettings;
import io.quorate.storage.inspection.DataFileReader;
import io.quorate.transport.PeerSecurity;
import io.quorate.transport.SocketLoops;
import io.quorate.transport.quorum.QuorumPort;
import io.quorate.transport.quorum.QuorumSettings;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeBuilder;
import io.quorate.tree.TtlForms;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// Writes the history of an ensemble into an archive, with a new {@link BackupObserver} for each connection.
final class BackupWriter {
    private static final int PAUSE_MILLIS = 1_000;

    /// An election takes less time than so many attempts.
    private static final int MOST_FAILURES = 10;

    private static final long PREALLOCATED_BYTES = 1 << 20;

    /// Reads records of any `jute.maxbuffer`, and accepts no connections.
    private static final QuorumSettings QUORUM = new QuorumSettings(
            List.of(new InetSocketAddress(0)), List.of(), DataFileReader.LONGEST_RECORD_BYTES, 1 << 20, 1, 100);

    /// How a connection ended, and the first and last zxid of the chapter.
    private record Connection(BackupObserver.End end, Zxid begin, Zxid last) {}

    private final BackupArchive archive;
    private final List<InetSocketAddress> leaders;
    private final PeerSecurity security;
    private final Consumer<String> report;

    /// @param leaders the quorum ports of all members
    /// @param report receives messages for the user
    BackupWriter(
            BackupArchive archive, List<InetSocketAddress> leaders, PeerSecurity security, Consumer<String> report) {
        this.security = security;
        this.archive = archive;
        this.leaders = List.copyOf(leaders);
        this.report = report;
    }

    /// Blocks until all txns up to now are written; with `follow`, for ever.
    ///
    /// @return the end of the archive; {@link Zxid#UNKNOWN} if no leader could be found
    Zxid write(boolean follow) throws IOException, InterruptedException {
        int failures = 0;
        while (follow || failures < MOST_FAILURES) {
            Connection outcome = write(archive.last(), follow);
            switch (outcome.end()) {
                case COMPLETE -> {
                    return outcome.last();
                }
                case OTHER_HISTORY ->
                    report.accept("The ensemble's history does not continue " + outcome.last() + ": "
                            + archive.begin().getFileName() + " begins.");
                case LOST -> {
                    failures = outcome.last().equals(outcome.begin()) ? failures + 1 : 0;
                    if (failures == 1) {
                        report.accept("No leader answers; trying again.");
                    }
                    Thread.sleep(PAUSE_MILLIS);
                }
            }
        }
        return Zxid.UNKNOWN;
    }

    private Connection write(Path chapter, boolean follow) throws InterruptedException {
        ReceivedEvents received = new ReceivedEvents();
        try (DataDirectory directory = DataDirectory.open(new RealDisk(), chapter, chapter, files());
                SocketLoops loops = new SocketLoops(1);
                QuorumPort port = new QuorumPort(
                        loops,
                        QUORUM,
                        security,
                        received,
                        zxid -> new TreeReceiver(zxid, new TreeBuilder(TtlForms.MARKED)))) {
            Tree before = directory.load(new TreeRecovery(TtlForms.MARKED)).state();
            BackupObserver observer =
                    new BackupObserver(port, received, new LinkId(-1), directory, before.zxid(), report);
            BackupObserver.End end = observer.run(leaders, follow);
            return new Connection(end, before.zxid(), observer.last());
        }
    }

    private static StorageSettings files() {
        StorageSettings usual = StorageSettings.defaults();
        return new StorageSettings(
                PREALLOCATED_BYTES,
                0,
                true,
                1,
                DataFileReader.LONGEST_RECORD_BYTES,
                true,
                true,
                false,
                usual.snapshots());
    }
}
