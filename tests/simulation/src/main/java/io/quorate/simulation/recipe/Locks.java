package io.quorate.simulation.recipe;

import io.quorate.protocol.client.Request;
import java.util.List;

/// The paths of the locks, and of the znodes that they protect.
final class Locks {
    static final String MUTEX = Stage.CHROOT + "/locks/mutex";
    static final String READ_WRITE = Stage.CHROOT + "/locks/read-write";
    static final String ELECTION = Stage.CHROOT + "/election";
    static final String SEMAPHORE = Stage.CHROOT + "/locks/semaphore";
    static final int PERMITS = 2;
    static final List<String> ALL = List.of(MUTEX, READ_WRITE, ELECTION, SEMAPHORE);

    private static final String GUARDED = Stage.CHROOT + "/guarded-";

    private Locks() {}

    static boolean isLock(String path) {
        return ALL.contains(path);
    }

    static boolean isGuarded(String path) {
        return path.startsWith(GUARDED);
    }

    /// Goes by the changed znode, so that it also finds a write that lacks its check.
    static boolean isGuardedWrite(Request request) {
        String top = CallChecker.changedBy(request);
        if (top != null) {
            return !top.equals(CallChecker.UNGUARDED);
        }
        return request instanceof Request.Multi multi
                && !(multi.operations().getLast() instanceof Request.Check)
                && isGuarded(String.valueOf(multi.operations().getLast().path()));
    }

    /// The znode whose number each holder of the lock raises.
    static String counter(String lock) {
        return GUARDED + "counter-" + ALL.indexOf(lock);
    }

    /// A znode that only this lease creates and deletes.
    static String scratch(Attempt lease) {
        return GUARDED + "scratch-" + lease;
    }
}
