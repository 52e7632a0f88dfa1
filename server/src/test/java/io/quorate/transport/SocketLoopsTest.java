package io.quorate.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class SocketLoopsTest {
    @Test
    void onASmallMachineTheReplicasLoopServesClients() {
        try (SocketLoops loops = new SocketLoops(SocketLoops.MIN_LOOPS_FOR_OWN_REPLICA_LOOP - 1)) {
            assertThat(clientThreads(loops)).contains(replicaThread(loops));
        }
    }

    @Test
    void onALargeMachineItServesOnlyLearnersAndEndsWithTheOthers() {
        SocketLoops loops = new SocketLoops(SocketLoops.MIN_LOOPS_FOR_OWN_REPLICA_LOOP);
        try (loops) {
            Thread replica = replicaThread(loops);

            assertThat(clientThreads(loops))
                    .hasSize(SocketLoops.MIN_LOOPS_FOR_OWN_REPLICA_LOOP)
                    .doesNotContain(replica);
            assertThat(threadOf(loops.forLearners())).isSameAs(replica);
            // The benchmark finds the thread by this name.
            assertThat(replica.getName()).startsWith("replica-");
        }
        assertThat(loops.forLearners().isTerminated()).isTrue();
        assertThat(loops.forClients().isTerminated()).isTrue();
    }

    private static Thread replicaThread(SocketLoops loops) {
        return CompletableFuture.supplyAsync(Thread::currentThread, loops.replicaLoop())
                .join();
    }

    private static List<Thread> clientThreads(SocketLoops loops) {
        List<Thread> threads = new ArrayList<>();
        loops.forClients().forEach(loop -> threads.add(threadOf(loop)));
        return threads;
    }

    private static Thread threadOf(EventExecutor loop) {
        return CompletableFuture.supplyAsync(Thread::currentThread, loop).join();
    }
}
