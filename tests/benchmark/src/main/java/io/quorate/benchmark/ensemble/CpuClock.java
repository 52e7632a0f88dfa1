package io.quorate.benchmark.ensemble;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The CPU time of JVMs without their JIT compilers, whose work ends. On Linux, it counts nanoseconds, where
/// {@link SystemCounters} has steps of 10 ms. Other systems get those counters, with the compilers.
public final class CpuClock {
    /// Each JVM needs this option, because the time of a compiler thread that has ended cannot be subtracted.
    public static final String JVM_OPTION = "-XX:-UseDynamicNumberOfCompilerThreads";

    private static final boolean LINUX = System.getProperty("os.name").equals("Linux");

    @SuppressWarnings("restricted")
    private static final MethodHandle CLOCK_GETTIME = Linker.nativeLinker()
            .downcallHandle(
                    Linker.nativeLinker().defaultLookup().findOrThrow("clock_gettime"),
                    FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS));

    private final List<ProcessHandle> processes;
    private final List<Path> compilers = new ArrayList<>();

    public CpuClock(List<ProcessHandle> processes) throws IOException {
        this.processes = processes;
        if (LINUX) {
            for (ProcessHandle process : processes) {
                compilers.addAll(ThreadTimes.compilers(process));
            }
        }
    }

    /// @throws IOException if a process has exited
    public long nanos() throws IOException {
        if (!LINUX) {
            return SystemCounters.cpuTime(processes).toNanos();
        }
        while (true) {
            long compiling = compilerNanos();
            long nanos = 0;
            for (ProcessHandle process : processes) {
                nanos += nanos(process);
            }
            // Linux adds to a running thread's time at each tick, which may have come between the two readings.
            if (compilerNanos() == compiling) {
                return nanos - compiling;
            }
        }
    }

    /// 0 on systems other than Linux.
    public long compilerNanos() throws IOException {
        long nanos = 0;
        for (Path compiler : compilers) {
            nanos += ThreadTimes.nanos(compiler);
        }
        return nanos;
    }

    private static long nanos(ProcessHandle process) throws IOException {
        // The id that clock_getcpuclockid(3) returns.
        int clock = (~Math.toIntExact(process.pid()) << 3) | 2;
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment time = arena.allocate(JAVA_LONG, 2);
            if ((int) CLOCK_GETTIME.invokeExact(clock, time) == 0) {
                return time.getAtIndex(JAVA_LONG, 0) * 1_000_000_000 + time.getAtIndex(JAVA_LONG, 1);
            }
        } catch (Throwable e) {
            throw new IOException("cannot call clock_gettime", e);
        }
        throw new IOException("process " + process.pid() + " has exited");
    }
}
