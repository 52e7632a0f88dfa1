package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class LastBackupTest {
    private final LockstepEnsemble ensemble = new LockstepEnsemble(3);

    private long onDisk(long server) {
        return ensemble.server(server).disk.roster.lastBackupMillis();
    }

    @Test
    void aSnapshotFromAFollowerIsKnownToAllVoters() {
        ensemble.begin();
        assertThat(onDisk(3)).isZero();
        ensemble.server(1).post(new Event.BackupTaken());
        ensemble.settle();

        assertThat(onDisk(1)).isPositive().isEqualTo(onDisk(2)).isEqualTo(onDisk(3));
    }

    @Test
    void aTimeFromAWrongClockDoesNotSpreadAndIsReplaced() {
        long farFuture = Long.MAX_VALUE / 2;
        ensemble.begin();
        ensemble.kill(1);
        ensemble.server(1).disk.roster =
                new Roster(ensemble.server(1).disk.roster.lineage(), Map.of(), farFuture, 0);
        ensemble.start(1);
        ensemble.passUntil(ensemble::allServe);
        assertThat(onDisk(3)).isZero();

        ensemble.server(3).post(new Event.BackupTaken());
        ensemble.settle();
        assertThat(onDisk(1)).isPositive().isEqualTo(onDisk(3));
    }
}
