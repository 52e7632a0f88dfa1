package io.quorate.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// The addresses of one host name, in the order in which to try them: at random at first, which
/// spreads clients, and then the least recently tried. One IP version comes first, so that `ip`
/// ACLs see the same client. Thread-safe.
final class HostAddresses {
    interface Resolver {
        /// Never empty, and with the preferred IP version first.
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    private final String host;
    private final Resolver resolver;

    private final List<InetAddress> order = new ArrayList<>();

    /// The length of the address that worked last; 0 before the first lookup.
    private int preferredBytes;

    /// At most one runs, however long DNS takes.
    private @Nullable FutureTask<List<InetAddress>> lookup;

    HostAddresses(String host, Resolver resolver) {
        this.host = host;
        this.resolver = resolver;
    }

    /// Looks the name up again, through the JVM's cache.
    List<InetAddress> resolve() throws UnknownHostException {
        return update(resolver.resolve(host));
    }

    /// For a session that must not die of DNS: if the lookup fails or is slow, this returns the
    /// last addresses.
    List<InetAddress> resolveWithin(long nanos) throws IOException {
        List<InetAddress> last = sorted();
        try {
            return startLookup().get(last.isEmpty() ? nanos : nanos / 4, TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException | InterruptedException | CancellationException e) {
            if (!last.isEmpty()) {
                return last;
            }
            throw e.getCause() instanceof IOException cause ? cause : new IOException("DNS did not answer in time", e);
        }
    }

    private synchronized FutureTask<List<InetAddress>> startLookup() {
        FutureTask<List<InetAddress>> running = lookup;
        if (running == null || running.isDone()) {
            running = new FutureTask<>(this::resolve);
            lookup = running;
            try {
                Daemons.start("client-lookup", running);
            } catch (OutOfMemoryError ignored) {
                // Without a thread, the last addresses must do.
                running.cancel(false);
            }
        }
        return running;
    }

    private synchronized List<InetAddress> update(InetAddress[] found) {
        if (preferredBytes == 0) {
            preferredBytes = found[0].getAddress().length;
        }
        List<InetAddress> added = new ArrayList<>(Arrays.asList(found));
        order.retainAll(added);
        added.removeAll(order);
        Collections.shuffle(added);
        order.addAll(0, added);
        return sorted();
    }

    private synchronized List<InetAddress> sorted() {
        List<InetAddress> sorted = new ArrayList<>(order);
        if (sorted.size() > 1) {
            sorted.sort(Comparator.comparing(address -> address.getAddress().length != preferredBytes));
        }
        return sorted;
    }

    synchronized void onTried(InetAddress address) {
        if (order.remove(address)) {
            order.add(address);
        }
    }

    synchronized void onConnected(InetAddress address) {
        preferredBytes = address.getAddress().length;
    }

    /// Makes `address` the next one.
    synchronized void prefer(InetAddress address) {
        onConnected(address);
        if (order.remove(address)) {
            order.add(0, address);
        }
    }
}
