package io.quorate.runtime.monitoring;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.PlatformManagedObject;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Keeps the process's memory small under G1. By default, G1 lets old objects fill nearly half of the heap
/// before it collects them, and keeps all memory that it has once used.
public record HeapTrimmer(HotSpotDiagnosticMXBean jvm, GarbageCollectorMXBean young, MemoryPoolMXBean old) {
    private static final long CHECK_INTERVAL_SECONDS = 10;

    /// The free heap after a trim. Without it, G1 would have to grow the heap step by step when load returns.
    private static final long HEADROOM_BYTES = 256L << 20;

    /// G1 starts to return memory after 100 ms, and pauses for 10 ms after each 128 MB. It does not report completion.
    private static final long RETURN_MILLIS = 2000;

    private static final long RETURN_MILLIS_PER_GIGABYTE = 250;

    /// Without an AOT cache, loading classes leaves about 35 MB of garbage; with one, too little to collect.
    private static final long MIN_START_BYTES = 24L << 20;

    /// A server that allocates less than this in the time below has no load.
    private static final long MAX_IDLE_BYTES = 2L << 20;

    private static final long START_CHECK_SECONDS = 2;

    private static final String MIN_FREE_RATIO = "MinHeapFreeRatio";
    private static final String MAX_FREE_RATIO = "MaxHeapFreeRatio";

    /// Runs until the process ends. Use it only in a process that runs nothing but a server.
    public static void start() {
        Thread.ofPlatform().daemon().name("heap-trimmer").start(HeapTrimmer::watch);
    }

    private static void watch() {
        try {
            trimAfterStart();
            // Wait, so that loading the management classes does not slow down the start.
            TimeUnit.SECONDS.sleep(CHECK_INTERVAL_SECONDS - 2 * START_CHECK_SECONDS);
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
                TimeUnit.SECONDS.sleep(CHECK_INTERVAL_SECONDS);
            }
        } catch (InterruptedException ignored) {
            // This thread is never interrupted, and the server does not depend on it.
        }
    }

    /// Returns the garbage of the start, unless the server has work or has needed a collection already.
    private static void trimAfterStart() throws InterruptedException {
        TimeUnit.SECONDS.sleep(START_CHECK_SECONDS);
        long used = usedBytes();
        TimeUnit.SECONDS.sleep(START_CHECK_SECONDS);
        if (used >= MIN_START_BYTES && usedBytes() - used <= MAX_IDLE_BYTES) {
            HeapTrimmer trimmer = ofThisJvm();
            if (trimmer != null && trimmer.young.getCollectionCount() == 0) {
                trimmer.trim();
            }
        }
    }

    private static long usedBytes() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /// Returns null if `System.gc()` would stop all threads: with another collector, or without the JVM options
    /// of the start scripts.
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
            // This JVM does not have G1.
            return false;
        }
    }

    /// Returns memory to the operating system without a long pause. G1 resizes the heap after each concurrent
    /// collection, according to the free ratios. The first collection shrinks the heap to about the live data.
    /// The second grows it again, which takes no physical memory until the space is used.
    void trim() throws InterruptedException {
        String min = jvm.getVMOption(MIN_FREE_RATIO).getValue();
        String max = jvm.getVMOption(MAX_FREE_RATIO).getValue();
        long gigabytes = Runtime.getRuntime().totalMemory() >> 30;
        setFreeRatios("0", "20");
        System.gc();
        // G1 returns the memory later, in the background, and keeps it if the heap grows before that.
        TimeUnit.MILLISECONDS.sleep(RETURN_MILLIS + gigabytes * RETURN_MILLIS_PER_GIGABYTE);
        setFreeRatios(Long.toString(100 * HEADROOM_BYTES / (HEADROOM_BYTES + usedBytes())), "100");
        System.gc();
        setFreeRatios(min, max);
    }

    /// Sets the minimum and maximum free ratio, in percent of the heap.
    private void setFreeRatios(String min, String max) {
        // The JVM rejects a minimum above the maximum, even temporarily.
        jvm.setVMOption(MIN_FREE_RATIO, "0");
        jvm.setVMOption(MAX_FREE_RATIO, max);
        jvm.setVMOption(MIN_FREE_RATIO, min);
    }
}
