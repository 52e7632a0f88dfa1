package io.quorate.runtime.failover;

import io.quorate.model.ServerId;
import io.quorate.zab.quorum.Member;
import io.quorate.zab.quorum.PeerAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Tells a voter that has just started from one that is down, by its election port.
final class RunningVoters {
    /// A machine that is down sends no reply, and delays a stop by this time.
    private static final int TIMEOUT_MILLIS = 300;

    /// A proxy accepts a connection, and closes it within this time if its server is down.
    private static final int PROXY_MILLIS = 100;

    private RunningVoters() {}

    static Set<ServerId> among(List<Member> voters) throws InterruptedException {
        Set<ServerId> running = ConcurrentHashMap.newKeySet();
        List<Thread> probes = new ArrayList<>();
        for (Member voter : voters) {
            for (PeerAddress address : voter.addresses()) {
                // The resolution of a name has no timeout.
                probes.add(Thread.ofPlatform()
                        .daemon()
                        .name("probe " + address.host())
                        .start(() -> {
                            if (isOpen(address)) {
                                running.add(voter.server());
                            }
                        }));
            }
        }
        long deadlineNanos = System.nanoTime()
                + Duration.ofMillis(TIMEOUT_MILLIS + 2L * PROXY_MILLIS).toNanos();
        for (Thread probe : probes) {
            probe.join(Duration.ofNanos(deadlineNanos - System.nanoTime()));
        }
        return Set.copyOf(running);
    }

    private static boolean isOpen(PeerAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.host(), address.electionPort()), TIMEOUT_MILLIS);
            socket.setSoTimeout(PROXY_MILLIS);
            try {
                return socket.getInputStream().read() >= 0;
            } catch (SocketTimeoutException ignored) {
                // The server waits for a hello.
                return true;
            }
        } catch (IOException ignored) {
            return false;
        }
    }
}
