package io.quorate.runtime.loop;

import static io.quorate.Interleavings.concurrently;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Interleavings.Fault;
import io.quorate.Interleavings.Loop;
import io.quorate.model.OpCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import io.quorate.runtime.disk.Mailbox;
import io.quorate.transport.accounts.ClientAccount;
import io.quorate.transport.accounts.RequestScheduler.Sender;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Lincheck switches between the sockets' threads, the storage thread and the replica's loop.
@Tag("long")
final class InboxInterleavingsTest {
    private static final int INTERLEAVINGS = 1000;

    @Test
    void everyEventArrivesOnceAndInTheOrderOfItsConnection() {
        Lincheck.runConcurrentTest(INTERLEAVINGS, () -> {
            EventInbox inbox = new EventInbox(() -> false);
            List<Event> taken = new ArrayList<>();
            Loop loop = consume(inbox, () -> true, taken::add);
            Event.ClientDisconnected last = new Event.ClientDisconnected(new ConnectionId(1));
            Event flushed = new Event.LogFlushed(Zxid.ZERO);
            AtomicInteger drained = new AtomicInteger();

            concurrently(
                    () -> {
                        inbox.postTurn(
                                new ArrayDeque<>(List.of(request(1), request(2))),
                                new Sender(new ClientAccount("a"), 30_000),
                                System.nanoTime());
                        inbox.postLast(last, drained::incrementAndGet);
                    },
                    () -> inbox.postWithoutBlocking(flushed),
                    loop::runUntilIdle);
            loop.runUntilIdle();

            assertTrue(taken.remove(flushed));
            assertEquals(List.of(request(1), request(2), last), taken);
            assertEquals(1, drained.get());
        });
    }

    /// Each request fills the storage queue. Only the completion event makes the replica take the next one.
    @Test
    void requestsThatWaitForTheDiskAreTakenAfterItsNextFlush() {
        Lincheck.runConcurrentTest(INTERLEAVINGS, () -> {
            EventInbox inbox = new EventInbox(() -> false);
            Mailbox<Event> storageQueue = new Mailbox<>(1, _ -> 1);
            Loop loop = consume(inbox, storageQueue::hasRoom, event -> {
                if (event instanceof Event.ClientRequest) {
                    storageQueue.add(List.of(event));
                }
            });
            List<Event> written = new ArrayList<>();
            Runnable storage = () -> {
                if (!storageQueue.hasRoom()) {
                    written.addAll(storageQueue.take(1));
                    inbox.postWithoutBlocking(new Event.LogFlushed(Zxid.ZERO));
                }
            };
            inbox.post(request(1));
            loop.runUntilIdle();

            concurrently(() -> inbox.post(request(2)), storage, loop::runUntilIdle);
            loop.runUntilIdle();
            storage.run();

            assertEquals(List.of(request(1), request(2)), written);
        });
    }

    @Test
    void aWakeUpThatIsDecidedWithoutTheLockIsFound(@TempDir Path scratch) throws Exception {
        new Fault(
                        EventInbox.class,
                        "return wakeUpPending;",
                        "boolean more = wakeUpPending; wakeUpPending = true;"
                                + " lock.unlock(); lock.lock(); wakeUpPending = more; return more;")
                .assertFoundBy(getClass(), "requestsThatWaitForTheDiskAreTakenAfterItsNextFlush", scratch);
    }

    /// Takes events as {@link ReplicaLoop} does, one request in each iteration.
    private static Loop consume(EventInbox inbox, BooleanSupplier takesRequests, Consumer<Event> replica) {
        Loop loop = new Loop();
        Runnable iteration = new Runnable() {
            @Override
            public void run() {
                inbox.take(takesRequests.getAsBoolean() ? 1 : 0).events().forEach(replica);
                if (inbox.hasMore(takesRequests.getAsBoolean())) {
                    loop.execute(this);
                }
            }
        };
        inbox.setWakeUp(() -> loop.execute(iteration));
        return loop;
    }

    private static Event.ClientRequest request(int xid) {
        return new Event.ClientRequest(new ConnectionId(1), xid, new Request.Bare(OpCode.PING));
    }
}
