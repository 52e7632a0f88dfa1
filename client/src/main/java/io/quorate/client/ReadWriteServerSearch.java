package io.quorate.client;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Searches for a server with a quorum while the client is connected to a read-only one. When one is found, it
/// becomes the next server, and the current connection is closed. Ends when it is interrupted.
///
/// @param readOnlyConnection the current connection
record ReadWriteServerSearch(
        ServerAddress here,
        ServerSelector servers,
        ClientSettings settings,
        @Nullable Dialer dialer,
        FramedConnection readOnlyConnection)
        implements Runnable {
    private static final long FIRST_PAUSE_MILLIS = 100;
    private static final long MAX_PAUSE_MILLIS = 60_000;
    private static final int TIMEOUT_MILLIS = 1000;

    @Override
    public void run() {
        long pause = FIRST_PAUSE_MILLIS;
        try {
            while (!foundOne()) {
                Thread.sleep(pause);
                pause = Math.min(MAX_PAUSE_MILLIS, 2 * pause);
            }
        } catch (InterruptedException ignored) {
            // The connection was closed.
        }
    }

    private boolean foundOne() {
        for (ServerAddress server : servers.all()) {
            if (!server.equals(here) && canWrite(server)) {
                servers.prefer(server);
                readOnlyConnection.close();
                return true;
            }
        }
        return false;
    }

    private boolean canWrite(ServerAddress server) {
        try (FramedConnection connection = FramedConnection.open(server, TIMEOUT_MILLIS, settings, dialer)) {
            return connection.ask("isro").equals("rw");
        } catch (IOException ignored) {
            // This server cannot be reached.
            return false;
        }
    }
}
