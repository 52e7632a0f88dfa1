package io.quorate.recipe;

/// The kinds of contenders, each with the text that Curator puts before the number in the name of its znode.
public enum LockKind {
    /// `InterProcessMutex` and `LeaderSelector`.
    MUTEX("lock-", false),
    /// `LeaderLatch`.
    LATCH("latch-", false),
    /// `InterProcessReadWriteLock`.
    WRITE("__WRIT__", false),
    READ("__READ__", true),
    /// A semaphore. Curator's has another layout.
    PERMIT("permit-", false);

    final String curatorMark;
    final boolean shared;

    LockKind(String curatorMark, boolean shared) {
        this.curatorMark = curatorMark;
        this.shared = shared;
    }

    String kazooMark() {
        return shared ? QueueNames.KAZOO_READ : QueueNames.KAZOO_WRITE;
    }

    boolean isExclusiveLock() {
        return this == MUTEX || this == WRITE;
    }
}
