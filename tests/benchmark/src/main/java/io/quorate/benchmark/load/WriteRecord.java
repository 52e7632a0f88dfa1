package io.quorate.benchmark.load;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// What {@link RetryingWriters} have seen so far. Thread-safe.
final class WriteRecord {
    private final Set<Integer> succeeded = new HashSet<>();
    private final Set<Integer> cutOff = new HashSet<>();
    private final Map<String, Long> errors = new HashMap<>();
    private int failed;
    private long longestNanos;
    private long epoch;
    private long epochAtReset;

    private volatile boolean finishing;

    /// Whether clients should complete their writes and begin no more.
    boolean isFinishing() {
        return finishing;
    }

    void finish() {
        finishing = true;
    }

    /// @param retried whether an attempt of this write has failed
    /// @param replyEpoch the epoch or term in the reply
    synchronized void onSuccess(int client, long firstAttemptNanos, boolean retried, long replyEpoch) {
        succeeded.add(client);
        failed += retried ? 1 : 0;
        longestNanos = Math.max(longestNanos, System.nanoTime() - firstAttemptNanos);
        epoch = Math.max(epoch, replyEpoch);
    }

    synchronized void onCutOff(int client) {
        cutOff.add(client);
    }

    /// For what no fault excuses.
    synchronized void onError(String error) {
        errors.merge(error, 1L, Long::sum);
    }

    synchronized int clientsWithSuccess() {
        return succeeded.size();
    }

    /// Forgets all but the errors.
    synchronized void reset() {
        cutOff.clear();
        failed = 0;
        longestNanos = 0;
        epochAtReset = epoch;
    }

    synchronized boolean hasNewEpoch() {
        return epoch > epochAtReset;
    }

    synchronized RetryingWriters.Result result() {
        return new RetryingWriters.Result(cutOff.size(), failed, longestNanos, Map.copyOf(errors));
    }
}
