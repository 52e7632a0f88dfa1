package io.quorate.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;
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
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(3);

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
            if (dialer == null ? foundAddress(server) : !server.equals(here) && canWrite(server, null)) {
                servers.prefer(server);
                readOnlyConnection.close();
                return true;
            }
        }
        return false;
    }

    private boolean foundAddress(ServerAddress server) {
        HostAddresses host = servers.addressesOf(server);
        try {
            for (InetAddress address : host.resolve()) {
                boolean isHere = server.equals(here) && address.equals(readOnlyConnection.address());
                if (!isHere && canWrite(server, address)) {
                    host.prefer(address);
                    return true;
                }
            }
        } catch (UnknownHostException ignored) {
            // This server cannot be reached.
        }
        return false;
    }

    private boolean canWrite(ServerAddress server, @Nullable InetAddress address) {
        try (FramedConnection connection =
                FramedConnection.open(server, address, dialer, settings, TIMEOUT_MILLIS, LIMIT_NANOS)) {
            return connection.ask("isro").equals("rw");
        } catch (IOException ignored) {
            // This server cannot be reached.
            return false;
        }
    }
}
