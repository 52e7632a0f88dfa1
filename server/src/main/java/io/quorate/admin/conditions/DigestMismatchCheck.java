package io.quorate.admin.conditions;

import io.quorate.metrics.Measurements;
import io.quorate.metrics.Metric;
import io.quorate.model.Sentence;
import java.time.Duration;
import java.util.List;

/// Whether this server's tree has differed from the leader's. A learner repairs that at once with a snapshot,
/// so the condition stays for an hour to be seen.
public final class DigestMismatchCheck implements ConditionCheck {
    private static final long SHOWN_NANOS = Duration.ofHours(1).toNanos();

    private final Measurements measurements;
    private long counted;
    private long lastNanos;
    private volatile List<Condition> found = List.of();

    public DigestMismatchCheck(Measurements measurements) {
        this.measurements = measurements;
    }

    @Override
    public List<Condition> evaluate() {
        return found;
    }

    @Override
    public void sample(long nanos) {
        long count = measurements.countOf(Metric.DIGEST_MISMATCHES_COUNT);
        if (count > counted) {
            lastNanos = nanos;
            found = List.of(
                    ConditionKind.DIGEST_MISMATCH.with(
                            Sentence.of(
                                    "Within the last hour, this server's data differed from the leader's: the digests were unequal."),
                            Sentence.of(
                                    "Its log names the txn. A follower or observer reloads the leader's data by itself. Compare all servers with quorate doctor, and check this machine's memory and disk.")));
        } else if (nanos - lastNanos >= SHOWN_NANOS) {
            found = List.of();
        }
        counted = count;
    }
}
