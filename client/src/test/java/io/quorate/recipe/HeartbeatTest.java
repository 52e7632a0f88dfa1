package io.quorate.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.SessionId;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.SessionVoucher;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// With a timeout of 12 s, a lease lasts 10 s, and heartbeats come every second.
final class HeartbeatTest {
    private static final SessionId SESSION = new SessionId(1);

    private final ScriptedEnvironment environment = new ScriptedEnvironment();
    private final Recipes recipes = new Recipes(environment, "", Acl.OPEN, 0);

    private static long nanos(int millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @Test
    void aLeaseEndsOnTimeAfterALateRenewalByLessThanAHeartbeat() {
        environment.runUntil(500);
        recipes.onConnected(SESSION, 12_000, 0);
        Contender holder = hold();
        recipes.onDisconnected();
        recipes.onConnected(SESSION, 12_000, nanos(100));

        environment.unanswered.remove().accept(Reply.failed(ErrorCode.NO_NODE.code()));
        environment.runUntil(9700);
        environment.answer(new Response.Multi(List.of()));

        environment.runUntil(10_099);
        assertThat(holder.end()).isNotDone();
        environment.runUntil(10_100);
        assertThat(holder.end()).isCompletedWithValue(Contender.End.TIMED_OUT);
    }

    @Test
    void aShorterTimeoutAfterAReconnectShortensTheLeaseAndTheHeartbeat() {
        recipes.onConnected(SESSION, 60_000, 0);
        Contender holder = hold();
        environment.runUntil(1000);

        recipes.onDisconnected();
        recipes.onConnected(SESSION, 1200, nanos(1000));

        environment.runUntil(1999);
        assertThat(holder.end()).isNotDone();
        environment.runUntil(2000);
        assertThat(holder.end()).isCompletedWithValue(Contender.End.TIMED_OUT);
    }

    @Test
    void aVoucherRenewsFromBeforeItsRequestAndNeedsNoWrite() {
        recipes.onConnected(SESSION, 12_000, 0);
        Contender holder = hold();
        environment.requests.clear();

        environment.runUntil(1500);
        environment.answer(SessionVoucher.of(SESSION, nanos(200)));

        assertThat(holder.remainingNanos()).isEqualTo(nanos(1000 - 200 + 10_000 - 1500));
        assertThat(environment.requests).noneMatch(Request.Write.class::isInstance);
    }

    @Test
    void aRealZnodeIsNoVoucher() {
        recipes.onConnected(SESSION, 12_000, 0);
        Contender holder = hold();

        environment.runUntil(1000);
        environment.answer(new Response.Data(new byte[] {'0'}, new Stat(7, 7, 0, 0, 0, 0, 0, 1, 1, 0, 7)));

        assertThat(holder.remainingNanos()).isEqualTo(nanos(9000));
        assertThat(environment.requests.getLast()).isInstanceOf(Request.Write.class);
    }

    /// Only txns renew the lease, and the flush is slow. One more move would lose the reply again.
    @Test
    void aHolderThatHasMovedNearTheEndOfItsLeaseWaitsForItsNewServer() {
        recipes.onConnected(SESSION, 12_000, 0);
        Contender holder = hold();
        recipes.onDisconnected();
        environment.runUntil(7200);
        recipes.onConnected(SESSION, 12_000, nanos(7100));
        environment.unanswered.remove().accept(Reply.failed(ErrorCode.NO_NODE.code()));

        environment.runUntil(9900);
        assertThat(environment.reconnects).isZero();

        environment.answer(new Response.Multi(List.of()));
        environment.runUntil(10_500);
        assertThat(holder.end()).isNotDone();
    }

    private Contender hold() {
        Contender contender = recipes.contend(new LockSpec("/lock", LockKind.MUTEX, "", false, 1), true);
        String path = environment.requests.getFirst().path() + "0000000000";
        environment.answer(new Response.Created(path, new Stat(1, 1, 0, 0, 0, 0, 0, 1, 0, 0, 1)));
        environment.answer(new Response.Names(List.of(path.substring("/lock/".length()))));
        assertThat(contender.result()).isCompletedWithValue(true);
        return contender;
    }
}
