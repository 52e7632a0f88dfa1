package io.quorate.runtime;

import io.quorate.transport.SystemdSocket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells `zkServer.sh start` or systemd that the start is over. The next command may need this server: `reconfig -add`
/// fails unless the new voter follows the leader. A member without a quorum does not wait for one, or the start would
/// block on the first machine.
final class StartNotice {
    private static final Logger LOG = LoggerFactory.getLogger(StartNotice.class);

    /// For a member that reaches a quorum, but gets no leader or a large snapshot.
    private static final Duration MAX_WAIT = Duration.ofSeconds(20);

    private static final long POLL_MILLIS = 10;

    private StartNotice() {}

    /// Blocks until the server has settled. Returns at once if nothing waits for the notice.
    static void send(Server server) {
        String marker = System.getenv().getOrDefault("QUORATE_START_MARKER", "");
        String systemd = System.getenv().getOrDefault("NOTIFY_SOCKET", "");
        if (marker.isEmpty() && systemd.isEmpty()) {
            return;
        }
        try {
            long beginNanos = System.nanoTime();
            while (!server.hasSettled() && System.nanoTime() - beginNanos < MAX_WAIT.toNanos()) {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
            if (!marker.isEmpty()) {
                delete(Path.of(marker));
            }
            if (!systemd.isEmpty()) {
                notifySystemd(systemd);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void delete(Path marker) {
        try {
            Files.deleteIfExists(marker);
        } catch (IOException e) {
            LOG.warn("Cannot tell zkServer.sh that the server has started: {}", e.toString());
        }
    }

    private static void notifySystemd(String address) throws InterruptedException {
        try {
            new SystemdSocket(address).sendReady();
        } catch (IOException | RuntimeException e) { // Netty's, if the unit forbids Unix sockets
            LOG.warn("Cannot tell systemd that the server has started: {}. Set Type=simple in its unit.", e.toString());
        }
    }
}
