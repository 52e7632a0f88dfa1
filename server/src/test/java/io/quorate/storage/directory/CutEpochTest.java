package io.quorate.storage.directory;

import static io.quorate.storage.directory.EpochFiles.ACCEPTED;
import static io.quorate.storage.directory.EpochFiles.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.peer.Lineage;
import io.quorate.replica.Effect;
import io.quorate.replica.Recovered;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Roster;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An epoch file that is cut short within its number looks like a file that ZooKeeper has written.
class CutEpochTest {
    private static final Effect.SaveRoster SAVE_ROSTER = new Effect.SaveRoster(Roster.of(Lineage.shared(1234)));

    private final MemoryDirectory server = new MemoryDirectory();

    @ParameterizedTest
    @CsvSource({"26, 24, 23, 1", "10, 10, 1, 1", "100201, 100201, 100200, 1", "100201, 100201, 100200, 5"})
    void lostDigitsAreDamage(long accepted, long current, long lastEpoch, int digits) {
        fill(accepted, current, lastEpoch);
        cutCurrent(digits);

        assertThat(server.run().rejoin()).isEqualTo(Rejoin.DAMAGED);
        assertThat(server.content(CURRENT)).hasSize(digits);
    }

    @ParameterizedTest
    @CsvSource({"26, 24, 23, 2", "26, 24, 23, 3", "24, 24, 24, 1", "30, 29, 29, 1"})
    void aCutIsHarmlessIfOnlyOneEpochFits(long accepted, long current, long lastEpoch, int length) {
        fill(accepted, current, lastEpoch);
        cutCurrent(length);

        assertVotesWith(current);
    }

    /// ZooKeeper has stopped while it adopted epoch 26, on a directory that this release had used before.
    @Test
    void aServerMayReturnFromZooKeeperAndStopWhileItAdoptsAnEpoch() {
        fill(23, 2, 23);
        server.write(ACCEPTED, "26");
        server.write(CURRENT, "2");

        assertVotesWith(23);
    }

    @Test
    void acceptingAnEpochDoesNotMakeZooKeepersFileLookCut() {
        fill(2, 2, 2);
        server.write(ACCEPTED, "2");
        server.write(CURRENT, "2");
        server.run(new Effect.SaveEpochs(26, 2));

        assertVotesWith(2);
    }

    /// Release 0.2.0 keeps ZooKeeper's file until it adopts an epoch, and writes no roster.
    @Test
    void anEarlierReleaseMayHaveAcceptedAnEpochBesideZooKeepersFile() {
        fill(26, 2, 2);
        server.write(CURRENT, "2");
        server.delete(RejoinFiles.ROSTER);

        assertThat(server.run(SAVE_ROSTER).rejoin()).isEqualTo(Rejoin.NONE);
        assertVotesWith(2);
    }

    @ParameterizedTest
    @CsvSource({"26, 2, 1", "10, 1, 1", "26, 24, 1", "100201, 7, 2", "100201, 100, 5"})
    void lostDigitsOfThePromiseAreDamageAndNoPromise(long accepted, long current, int digits) {
        fill(accepted, current, current);
        server.write(ACCEPTED, Arrays.copyOf(server.content(ACCEPTED), digits));

        Recovered found = server.run(new Effect.SaveRejoin(Rejoin.DAMAGED));

        assertThat(found.rejoin()).isEqualTo(Rejoin.DAMAGED);
        assertThat(found.acceptedEpoch()).isZero();
        assertThat(server.run().acceptedEpoch()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"26", "27", "300"})
    void zooKeeperMayKeepOrRaiseThePromise(String accepted) {
        fill(26, 2, 2);
        server.write(ACCEPTED, accepted);

        assertVotesWith(2);
    }

    @Test
    void theCopyOfThePromiseGoesWhenTheEpochIsAdopted() {
        fill(26, 2, 2);
        assertThat(server.has(EpochFiles.ACCEPTED_COPY)).isTrue();

        server.run(new Effect.SaveEpochs(26, 26));

        assertThat(server.has(EpochFiles.ACCEPTED_COPY)).isFalse();
    }

    private void fill(long accepted, long current, long lastEpoch) {
        server.run(new Effect.SaveEpochs(accepted, current), SAVE_ROSTER, new Effect.Append(Txns.at(lastEpoch, 1)));
    }

    private void cutCurrent(int length) {
        server.write(CURRENT, Arrays.copyOf(server.content(CURRENT), length));
    }

    private void assertVotesWith(long currentEpoch) {
        for (int start = 0; start < 2; start++) {
            Recovered found = server.run();
            assertThat(found.rejoin()).isEqualTo(Rejoin.NONE);
            assertThat(found.currentEpoch()).isEqualTo(currentEpoch);
        }
    }
}
