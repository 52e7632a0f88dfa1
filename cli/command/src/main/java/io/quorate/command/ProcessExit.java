package io.quorate.command;

/// Ends a command. `System.exit` first searches all jars for a logger, which takes a sixth of a short command's time.
public final class ProcessExit {
    private ProcessExit() {}

    /// Call it last in `main`. It returns if the JVM then exits with this code by itself.
    public static void with(int code) {
        if (code != 0 || hasOtherThreads()) {
            System.exit(code);
        }
    }

    private static boolean hasOtherThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> !thread.isDaemon() && !thread.equals(Thread.currentThread()));
    }
}
