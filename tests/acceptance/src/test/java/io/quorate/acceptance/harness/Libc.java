package io.quorate.acceptance.harness;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/// System calls of Linux for which Java has no API.
public final class Libc {
    private static final int O_RDONLY_CLOEXEC = 0x80000;
    private static final int CLONE_NEWNET = 0x40000000;
    private static final int SIGCONT = 18;
    private static final int SIGSTOP = 19;

    private static final MethodHandle OPEN = function("open", ADDRESS, JAVA_INT);
    private static final MethodHandle CLOSE = function("close", JAVA_INT);
    private static final MethodHandle SETNS = function("setns", JAVA_INT, JAVA_INT);
    private static final MethodHandle KILL = function("kill", JAVA_INT, JAVA_INT);

    private Libc() {}

    /// Moves the calling thread, which must be a platform thread, to a network namespace.
    public static void enterNetwork(Path namespace) {
        try (Arena arena = Arena.ofConfined()) {
            int descriptor = call(OPEN, arena.allocateFrom(namespace.toString()), O_RDONLY_CLOEXEC);
            int result = call(SETNS, descriptor, CLONE_NEWNET);
            int _ = call(CLOSE, descriptor);
            if (result != 0) {
                throw new IllegalStateException("cannot enter the network namespace " + namespace);
            }
        }
    }

    /// Unlike {@link Member#freeze}, this starts no process, so it is punctual on a busy machine.
    public static void setSuspended(ProcessHandle process, boolean suspended) {
        if (process.isAlive()) {
            int _ = call(KILL, (int) process.pid(), suspended ? SIGSTOP : SIGCONT);
        }
    }

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, MemoryLayout... parameters) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(JAVA_INT, parameters));
    }

    private static int call(MethodHandle function, Object... arguments) {
        try {
            return (int) function.invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call " + function, e);
        }
    }
}
