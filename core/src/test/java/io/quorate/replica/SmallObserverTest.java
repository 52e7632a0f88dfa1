package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Requests;
import io.quorate.zab.quorum.TestConfigs;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Three voters, and the observer 4 with the heap for a limit of 200,000 bytes.
final class SmallObserverTest {
    private static final long LIMIT = 200_000;

    private final TestEnsemble ensemble = new TestEnsemble(TestConfigs.withObservers(3, 1), 1);

    private TestClient start(GuardSettings voters, GuardSettings observer) {
        ensemble.guards = voters;
        List.of(1, 2, 3).forEach(ensemble::start);
        ensemble.guards = observer;
        ensemble.start(4);
        ensemble.awaitAllServing();
        return ensemble.connectedClient("client", 1);
    }

    private TestClient start() {
        return start(new GuardSettings(true, 100 * LIMIT, 100 * LIMIT), new GuardSettings(true, LIMIT, LIMIT));
    }

    /// Each znode takes a 20th of the observer's limit.
    private void create(TestClient client, int from, int to) {
        for (int i = from; i < to; i++) {
            var create = Requests.create("/n" + i, new byte[9900], 0);
            assertThat(ensemble.errorOf(client, create)).isEqualTo(ErrorCode.OK);
        }
        ensemble.run(100);
    }

    @Test
    void itServesATreeAboveItsLimitThatFitsIntoItsHeap() {
        create(start(), 0, 24);

        assertThat(ensemble.serves(4)).isTrue();
        assertThat(ensemble.status(4).memory().full()).isFalse();
    }

    @Test
    void itStopsWhileTheOthersGrowAndReturnsWhenTheTreeFits() {
        TestClient client = start();
        TestClient ofObserver = ensemble.connectedClient("of the observer", 4);
        create(client, 0, 40);

        assertThat(ensemble.serves(4)).isFalse();
        assertThat(ofObserver.hasLostConnection()).isTrue();
        assertThat(ensemble.status(4).memory().excessiveBytes()).isGreaterThan(LIMIT * 5 / 4);
        for (int i = 5; i < 40; i++) {
            ensemble.call(client, new Request.Delete("/n" + i, -1));
        }
        ensemble.await(() -> ensemble.serves(4), 60);
        assertThat(ensemble.status(4).memory().excessiveBytes()).isZero();
    }

    @Test
    void itAsksForTheTreeLessAndLessOften() {
        create(start(), 0, 40);
        int[] snapshots = {0};
        ensemble.onEffect = (_, effect) -> snapshots[0] += effect instanceof Effect.SendSnapshot ? 1 : 0;
        ensemble.run(500 * ensemble.tickMillis);

        assertThat(snapshots[0]).isBetween(6, 8);
        assertThat(ensemble.serves(4)).isFalse();
    }

    @Test
    void aConfiguredLimitDoesNotStopAnObserverWithEnoughHeap() {
        create(start(new GuardSettings(true, 0), new GuardSettings(true, LIMIT, 100 * LIMIT)), 0, 40);

        assertThat(ensemble.serves(4)).isTrue();
    }
}
