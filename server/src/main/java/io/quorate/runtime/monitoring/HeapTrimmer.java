package io.quorate.runtime.monitoring;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.PlatformManagedObject;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Keeps the process small, with the G1 collector. By itself, G1 lets old objects fill nearly half of
/// the heap before it looks for garbage among them, and keeps all memory that it has once used.
public final class HeapTrimmer {
    private static final long SECONDS_BETWEEN_LOOKS = 10;

    /// What the heap has beside what lives when it is used again: G1 would otherwise have to grow it step by step.
    private static final long ROOM_BYTES = 256L << 20;

    /// G1 begins after 100 ms, and pauses for 10 ms after each 128 MB. It does not tell when it is done.
    private static final long RETURN_MILLIS = 2000;

    private static final long RETURN_MILLIS_PER_GIGABYTE = 250;

    private static final String LEAST_FREE = "MinHeapFreeRatio";
    private static final String MOST_FREE = "MaxHeapFreeRatio";

    private final HotSpotDiagnosticMXBean jvm;
    private final GarbageCollectorMXBean young;
    private final MemoryPoolMXBean old;

    private HeapTrimmer(HotSpotDiagnosticMXBean jvm, GarbageCollectorMXBean young, MemoryPoolMXBean old) {
        this.jvm = jvm;
        this.young = young;
        this.old = old;
    }

    /// For as long as the process lives, which must be a server's alone.
    public static void start() {
        Thread.ofPlatform().daemon().name("heap-trimmer").start(HeapTrimmer::watch);
    }

    private static void watch() {
        try {
            // Not before: a start has more urgent things to load.
            TimeUnit.SECONDS.sleep(SECONDS_BETWEEN_LOOKS);
            HeapTrimmer trimmer = ofThisJvm();
            var schedule = new TrimSchedule();
            while (trimmer != null) {
                switch (schedule.next(
                        trimmer.young.getCollectionCount(),
                        trimmer.old.getUsage().getUsed())) {
                    case NOTHING -> {}
                    case COLLECT -> System.gc();
                    case TRIM -> trimmer.trim();
                }
                TimeUnit.SECONDS.sleep(SECONDS_BETWEEN_LOOKS);
            }
        } catch (InterruptedException ignored) {
            // Nobody does that, and nothing depends on this thread.
        }
    }

    /// Null where `System.gc()` would stop all threads: with other collectors, and without the options of the start
    /// scripts.
    static @Nullable HeapTrimmer ofThisJvm() {
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        if (jvm == null || !isOn(jvm, "UseG1GC") || !isOn(jvm, "ExplicitGCInvokesConcurrent")) {
            return null;
        }
        GarbageCollectorMXBean young = named("G1 Young Generation", ManagementFactory.getGarbageCollectorMXBeans());
        MemoryPoolMXBean old = named("G1 Old Gen", ManagementFactory.getMemoryPoolMXBeans());
        return young == null || old == null ? null : new HeapTrimmer(jvm, young, old);
    }

    private static <T extends PlatformManagedObject> @Nullable T named(String name, List<T> beans) {
        return beans.stream()
                .filter(bean -> name.equals(bean.getObjectName().getKeyProperty("name")))
                .findFirst()
                .orElse(null);
    }

    private static boolean isOn(HotSpotDiagnosticMXBean jvm, String option) {
        try {
            return Boolean.parseBoolean(jvm.getVMOption(option).getValue());
        } catch (IllegalArgumentException ignored) {
            // A JVM without this collector.
            return false;
        }
    }

    /// Returns memory to the system, without a long pause. G1 resizes the heap at the end of a
    /// concurrent collection, by limits that can be changed: after the first one it is hardly larger
    /// than what lives, after the second one it has room again, which takes no memory until it is used.
    void trim() throws InterruptedException {
        String least = jvm.getVMOption(LEAST_FREE).getValue();
        String most = jvm.getVMOption(MOST_FREE).getValue();
        long gigabytes = Runtime.getRuntime().totalMemory() >> 30;
        limitFree("0", "20");
        System.gc();
        // G1 returns the memory later, in the background, and keeps it if the heap grows before that.
        TimeUnit.MILLISECONDS.sleep(RETURN_MILLIS + gigabytes * RETURN_MILLIS_PER_GIGABYTE);
        long live = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
        limitFree(Long.toString(100 * ROOM_BYTES / (ROOM_BYTES + live)), "100");
        System.gc();
        limitFree(least, most);
    }

    /// In percent of the heap.
    private void limitFree(String least, String most) {
        // At no time may the first be above the second.
        jvm.setVMOption(LEAST_FREE, "0");
        jvm.setVMOption(MOST_FREE, most);
        jvm.setVMOption(LEAST_FREE, least);
    }
}
