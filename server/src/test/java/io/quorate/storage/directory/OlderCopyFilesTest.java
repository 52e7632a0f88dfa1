package io.quorate.storage.directory;

import static io.quorate.storage.directory.MemoryDirectory.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Lineage;
import io.quorate.protocol.peer.Progress;
import io.quorate.replica.Effect;
import io.quorate.replica.Recovered;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Roster;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The files with which a server notices an older copy, and keeps lost writes.
final class OlderCopyFilesTest {
    private static final Progress PROGRESS = new Progress(
            Map.of(new ServerId(2), new Progress.Mark(Zxid.of(3, 4), 5)),
            List.of(new Progress.EpochStart(3, Zxid.of(1, 9), 6)));

    private final MemoryDirectory server = new MemoryDirectory();
    private final FaultyDisk disk = server.disk;

    @Test
    void aShorterProgressOverwritesALongerOne() throws IOException {
        Progress shorter = new Progress(PROGRESS.marks(), List.of());
        try (DataDirectory directory = server.open()) {
            directory.progress().write(PROGRESS);
            assertThat(directory.progress().read()).isEqualTo(PROGRESS);
            directory.progress().write(shorter);
        }

        assertThat(server.run().progress()).isEqualTo(shorter);
    }

    @Test
    void aTornOrDamagedProgressIsNone() {
        byte[] whole = ProgressFile.contentOf(PROGRESS);
        for (int at = 0; at < whole.length; at++) {
            byte[] flipped = whole.clone();
            flipped[at] ^= (byte) 0x81;
            for (byte[] content : List.of(flipped, Arrays.copyOf(whole, at))) {
                disk.put(FILES.resolve(ProgressFile.NAME), content);
                assertThat(new ProgressFile(disk, FILES).read()).isEqualTo(Progress.NONE);
            }
        }
    }

    @Test
    void theRosterKeepsTheTimeOfJoining() {
        Roster roster = new Roster(Lineage.shared(1), Map.of(), 2, 3);
        server.run(new Effect.SaveRoster(roster));

        assertThat(server.run().roster()).isEqualTo(roster);
    }

    @Test
    void anOlderCopyStaysOneUntilTheOperatorDeclaresItIntended() {
        server.run(
                new Effect.SaveEpochs(1, 1), new Effect.Append(Txns.at(1, 1)), new Effect.SaveRejoin(Rejoin.OUTDATED));
        assertThat(server.run().rejoin()).isEqualTo(Rejoin.OUTDATED);

        disk.put(MemoryDirectory.ROOT.resolve("initialize"), new byte[0]);

        Recovered found = server.run();
        assertThat(found.rejoin()).isEqualTo(Rejoin.NONE);
        assertThat(found.declaredNew()).isTrue();
    }

    @Test
    void aSnapshotWithTheNameOfTheNewOneIsKeptToo() throws IOException {
        Zxid same = Zxid.startOf(1000);
        var install = new Effect.InstallSnapshot(Tree.initial().withZxid(same));
        server.run(new Effect.SaveEpochs(1000, 0), install, new Effect.KeepLostWrites(same, same), install);

        assertThat(disk.list(FILES)).contains("snapshot.3e800000000", "replaced-3e800000000-snapshot.3e800000000");
    }

    @Test
    void damagedFilesWithLostWritesAreNeverDeleted() throws IOException {
        server.run();
        disk.put(FILES.resolve("damaged-1-log.1"), new byte[1]);
        server.run(new Effect.KeepLostWrites(Zxid.of(1, 1), Zxid.UNKNOWN));
        disk.put(FILES.resolve("damaged-2-log.1"), new byte[1]);

        try (DataDirectory directory = server.open()) {
            SetAside.deleteAllBut(directory, 0);
        }
        assertThat(disk.list(FILES))
                .filteredOn(SetAside::isSetAside)
                .containsExactlyInAnyOrder("damaged-2-log.1", "damaged-2-lostWrites");
    }

    @Test
    void onlyTheInstallationAfterTheNoteKeepsTheOldFiles() throws IOException {
        server.run(
                new Effect.SaveEpochs(2, 1),
                new Effect.Append(Txns.at(1, 1)),
                new Effect.KeepLostWrites(Zxid.of(1, 1), Zxid.of(2, 5)),
                new Effect.InstallSnapshot(Tree.initial().withZxid(Zxid.of(2, 5))),
                new Effect.InstallSnapshot(Tree.initial().withZxid(Zxid.of(2, 9))));

        assertThat(disk.list(FILES))
                .filteredOn(SnapshotInstallation::isReplaced)
                .containsExactlyInAnyOrder(
                        "replaced-200000005-lostWrites",
                        "replaced-200000005-log.100000001",
                        "replaced-200000005-snapshot.0");
        try (DataDirectory directory = server.open()) {
            LostWrites lost = directory.lostWrites();
            lost.refresh();
            assertThat(lost.keptFiles()).isEqualTo("/data/version-2/replaced-200000005-*");
            disk.delete(FILES.resolve("replaced-200000005-lostWrites"));
            lost.refresh();
            assertThat(lost.keptFiles()).isNull();
        }
    }
}
