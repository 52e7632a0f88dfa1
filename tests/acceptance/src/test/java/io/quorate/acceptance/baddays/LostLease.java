package io.quorate.acceptance.baddays;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.quorate.acceptance.baddays.Journal.Entry;
import io.quorate.acceptance.baddays.Journal.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// A lease that a coordinator has given up, and whether it had to.
///
/// The coordinator's own account is no evidence. A committed write proves a lease, so the evidence
/// comes from the {@link Client#witnesses}, which write through one server each. If two servers
/// have committed promptly, the lease could be proven: the holder was at one of them, or would have
/// reached one with its first move.
///
/// @param isSooner whether the Curator client with the same part still had its connection and its
///     first session
/// @param promptServers those whose witness has waited for less than a quarter of the holder's
///     session timeout in all, during the time for which the last proof was good
record LostLease(String holder, long nanos, boolean isSooner, long promptServers) {

    static List<LostLease> in(List<Entry> entries) {
        var lost = new ArrayList<LostLease>();
        for (Client holder : Client.of(Client.COORDINATOR)) {
            for (Entry entry : entries) {
                if (entry.kind() == Kind.LEASE_LOST && entry.client().equals(holder.name())) {
                    lost.add(judge(holder, entry.nanos(), entries));
                }
            }
        }
        return lost;
    }

    /// A proof is good for five sixths of the timeout. On ZooKeeper, it is up to five twelfths old
    /// when the next is due, so a lease survives a shorter stall than the other five twelfths. The
    /// witness's pause can hide the start of such a stall, but a quarter of the shortest timeout
    /// remains.
    private static LostLease judge(Client holder, long nanos, List<Entry> entries) {
        long timeoutNanos = MILLISECONDS.toNanos(holder.sessionMillis());
        long prompt = Client.witnesses().stream()
                .filter(witness ->
                        waitedNanos(witness, nanos - timeoutNanos * 5 / 6, nanos, entries) < timeoutNanos / 4)
                .count();
        String curator = holder.name().replace(Client.COORDINATOR, Client.CURATOR);
        return new LostLease(holder.name(), nanos, keepsLocks(curator, nanos, entries), prompt);
    }

    /// All time but the planned pauses counts, so also the time in which the JVM of all these
    /// clients did not run.
    private static long waitedNanos(Client witness, long fromNanos, long toNanos, List<Entry> entries) {
        long waitedNanos = 0;
        long dueNanos = fromNanos;
        for (Entry entry : entries) {
            if (entry.kind() == Kind.WRITTEN && entry.client().equals(witness.name()) && entry.nanos() <= toNanos) {
                waitedNanos += Math.max(0, entry.nanos() - dueNanos);
                dueNanos = Math.max(fromNanos, entry.nanos() + MILLISECONDS.toNanos(Client.WRITE_PAUSE_MILLIS));
            }
        }
        return waitedNanos + Math.max(0, toNanos - dueNanos);
    }

    private static boolean keepsLocks(String client, long nanos, List<Entry> entries) {
        List<Kind> states = entries.stream()
                .filter(entry -> entry.client().equals(client) && entry.nanos() <= nanos)
                .map(Entry::kind)
                .toList();
        return !states.contains(Kind.LOST) && states.lastIndexOf(Kind.SUSPENDED) <= states.lastIndexOf(Kind.CONNECTED);
    }

    boolean isNeedless() {
        return isSooner && promptServers >= 2;
    }

    Entry note() {
        String text = String.format(
                Locale.ROOT,
                "%s, %s than Curator; servers that have committed promptly: %d",
                isNeedless() ? "NEEDLESS" : "accepted",
                isSooner ? "sooner" : "no sooner",
                promptServers);
        return new Entry(nanos, holder, Kind.NOTE, text);
    }
}
