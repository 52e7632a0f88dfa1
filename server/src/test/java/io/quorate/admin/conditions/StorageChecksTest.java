package io.quorate.admin.conditions;

import static io.quorate.admin.conditions.EnsembleCheckTest.sentences;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.metrics.Measurements;
import io.quorate.metrics.Metric;
import io.quorate.model.ServerId;
import io.quorate.model.SubtreeGrowth;
import io.quorate.model.Zxid;
import io.quorate.replica.MemoryUse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// The checks of the heap, the disk, flushes, digests and backups.
final class StorageChecksTest {
    private static final long MIB = 1 << 20;
    private static final Instant NOW = Instant.parse("2026-01-10T00:00:00Z");

    private final Measurements measurements = new Measurements();
    private final DiskCondition disk = new DiskCondition();
    private final DiskCheck diskCheck = new DiskCheck(disk, InstantSource.fixed(NOW));

    private static List<String> at(long seconds, ConditionCheck check) {
        check.sample(TimeUnit.SECONDS.toNanos(seconds));
        return sentences(check.evaluate());
    }

    private void flush(int times, long millis) {
        for (int i = 0; i < times; i++) {
            measurements.recordDuration(Metric.FSYNCTIME, TimeUnit.MILLISECONDS.toNanos(millis));
        }
    }

    private List<String> withFreeLogSpace(long mib) {
        disk.setSpace(
                new DiskSpace(Path.of("/data"), 900 * MIB, 1000 * MIB, 200 * MIB),
                new DiskSpace(Path.of("/log"), mib * MIB, 1000 * MIB, 200 * MIB));
        return sentences(diskCheck.evaluate());
    }

    @Test
    void lowSpaceEndsOnlyWellAboveTheThreshold() {
        assertThat(withFreeLogSpace(201)).isEmpty();
        assertThat(withFreeLogSpace(199))
                .containsExactly(
                        "disk_low: Only 199.0 MiB of 1000.0 MiB are free on the disk of dataLogDir. Directory: /log.");
        assertThat(withFreeLogSpace(201)).hasSize(1);
        assertThat(withFreeLogSpace(221)).isEmpty();
    }

    @Test
    void lowSpaceEndsAtThePublishedLevelOfATenthMore() {
        assertThat(withFreeLogSpace(199)).hasSize(1);
        assertThat(withFreeLogSpace(219)).hasSize(1);
        assertThat(withFreeLogSpace(219)).hasSize(1);
        assertThat(disk.logSpace()).extracting("lowBelowBytes").isEqualTo(220 * MIB);
        assertThat(disk.dataSpace()).extracting("lowBelowBytes").isEqualTo(200 * MIB);

        assertThat(withFreeLogSpace(220)).isEmpty();
        assertThat(withFreeLogSpace(201)).isEmpty();
    }

    private static Condition heapCondition(long limitBytes, long suspendedBytes, long excessiveBytes) {
        var use = new MemoryUse(
                100 * MIB,
                limitBytes,
                limitBytes == 0 ? null : new ServerId(2),
                limitBytes > 0,
                0,
                Zxid.ZERO,
                MemoryUse.Clients.NONE,
                suspendedBytes,
                excessiveBytes);
        return new HeapCheck(() -> use, List::of, false).evaluate().getFirst();
    }

    @Test
    void theConditionsOfTheHeapNameTheLimitingServerOrTheHeapThatIsNeeded() {
        assertThat(heapCondition(100 * MIB, 0, 0).advice().toString()).startsWith("Server 2 sets the limit.");
        Condition suspended = heapCondition(0, 75 * MIB, 0);
        assertThat(suspended.kind() + " " + suspended.advice()).startsWith("heap_low Set ZK_SERVER_HEAP=220 ");
        Condition tooSmall = heapCondition(0, 75 * MIB, 200 * MIB);
        assertThat(tooSmall.kind() + " " + tooSmall.advice()).startsWith("heap_full Set ZK_SERVER_HEAP=407 ");
    }

    @Test
    void theHeapIsLowBeforeItIsFullAndNamesWhatHasGrown() {
        AtomicLong percent = new AtomicLong();
        HeapCheck check = new HeapCheck(
                () -> new MemoryUse(percent.get() * MIB, 100 * MIB),
                () -> List.of(new SubtreeGrowth("/queue", 9 * MIB, 7)),
                false);
        List<List<String>> found = LongStream.of(79, 80, 76, 100, 74)
                .mapToObj(used -> {
                    percent.set(used);
                    return check.evaluate().stream().map(Condition::kind).toList();
                })
                .toList();
        assertThat(found).hasToString("[[], [heap_low], [heap_low], [heap_full], []]");
        percent.set(90);
        assertThat(sentences(check.evaluate()))
                .containsExactly("heap_low: The tree takes 90.0 MiB, which is 90 % of the memory limit of 100.0 MiB."
                        + " Subtrees that have grown: /queue (9.0 MiB).");
        assertThat(new HeapCheck(() -> new MemoryUse(MIB, 0), List::of, false).evaluate())
                .isEmpty();
    }

    @Test
    void failuresNameFilesOnlyInTheirDetails() {
        disk.setStalled(true);
        disk.failed(DiskCondition.Housekeeping.SNAPSHOT, "Cannot write /secret.");
        disk.failed(DiskCondition.Housekeeping.PURGE, "Cannot list /secret.");
        disk.onDamageFound("/secret has a wrong checksum");

        List<Condition> found = diskCheck.evaluate();
        assertThat(found)
                .extracting(Condition::kind)
                .containsExactly("disk_stalled", "snapshot_failed", "purge_failed", "damaged_file");
        assertThat(found.subList(1, 4))
                .allMatch(condition -> condition.description().contains("/secret"));
        assertThat(found)
                .noneMatch(condition -> condition.withoutDetail().toString().contains("/secret"));
    }

    @Test
    void healedDamageIsShownForADay() {
        disk.onDamageFound("log.1 is damaged");
        disk.onDamageHealed(NOW.minus(Duration.ofHours(23)).toEpochMilli());
        assertThat(sentences(diskCheck.evaluate()))
                .containsExactly(
                        "damage_healed: This server replaced a damaged data file 23 hours ago. Cause: log.1 is damaged.");
        assertThat(new DiskCheck(disk, InstantSource.fixed(NOW.plus(Duration.ofHours(1)))).evaluate())
                .isEmpty();
    }

    @Test
    void oneSlowFlushIsNoConditionButAMinuteOfThemIs() {
        FlushCheck check = new FlushCheck(measurements, 0);
        flush(1, 5_000);
        measurements.count(Metric.FSYNC_THRESHOLD_EXCEED_COUNT);
        assertThat(at(5, check)).isEmpty();
        assertThat(at(70, check)).isEmpty();
        flush(20, 150);
        assertThat(at(75, check)).singleElement().asString().contains("150 ms on average", "0 of 20");
        assertThat(at(135, check)).isEmpty();
    }

    @Test
    void oneStallAmongFewFlushesIsNoCondition() {
        FlushCheck check = new FlushCheck(measurements, 0);
        flush(25, 1);
        flush(1, 5_000);
        measurements.count(Metric.FSYNC_THRESHOLD_EXCEED_COUNT);
        assertThat(at(5, check)).isEmpty();
    }

    @Test
    void flushesAboveTheThresholdCountAfterAReset() {
        FlushCheck check = new FlushCheck(measurements, 0);
        flush(100, 1);
        assertThat(at(5, check)).isEmpty();
        measurements.reset();
        assertThat(at(10, check)).isEmpty();
        flush(3, 2_000);
        measurements.count(Metric.FSYNC_THRESHOLD_EXCEED_COUNT, 3);
        assertThat(at(15, check)).singleElement().asString().contains("2,000 ms on average", "3 of 3");
    }

    @Test
    void aDigestMismatchStaysForAnHourEvenAfterAReset() {
        DigestMismatchCheck check = new DigestMismatchCheck(measurements);
        assertThat(at(5, check)).isEmpty();
        measurements.count(Metric.DIGEST_MISMATCHES_COUNT);
        assertThat(at(10, check)).hasSize(1);
        measurements.reset();
        assertThat(at(3_609, check)).hasSize(1);
        assertThat(at(3_610, check)).isEmpty();
    }

    @Test
    void aBackupIsOldOnlyIfThereWasOne() {
        long threeDays = Duration.ofDays(3).toSeconds();
        assertThat(new BackupCheck(() -> -1, () -> Duration.ofDays(2)).evaluate())
                .isEmpty();
        assertThat(new BackupCheck(() -> threeDays, () -> Duration.ofDays(4)).evaluate())
                .isEmpty();
        assertThat(new BackupCheck(() -> threeDays, () -> Duration.ZERO).evaluate())
                .isEmpty();
        assertThat(sentences(new BackupCheck(() -> threeDays, () -> Duration.ofDays(2)).evaluate()))
                .containsExactly("backup_old: The last backup was taken 3 days ago.");
    }
}
