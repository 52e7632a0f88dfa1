package io.quorate.recipe;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Reads the names in the queue of a lock: any prefix, the mark of a kind, and ten digits. Contenders of all kinds
/// and libraries wait in the order of the numbers.
public final class QueueNames {
    static final String KAZOO_WRITE = "__lock__";
    static final String KAZOO_READ = "__rlock__";
    static final String CURATOR_SEMAPHORE = "leases";

    private static final int DIGITS = 10;

    private static final List<String> SHARED = List.of(LockKind.READ.curatorMark, KAZOO_READ);
    private static final List<String> EXCLUSIVE = List.of(
            LockKind.MUTEX.curatorMark,
            LockKind.LATCH.curatorMark,
            LockKind.WRITE.curatorMark,
            LockKind.PERMIT.curatorMark,
            KAZOO_WRITE);

    private QueueNames() {}

    /// The place in the queue, or -1 for a znode that is no contender.
    public static long number(String name) {
        if (!hasMark(name, EXCLUSIVE) && !hasMark(name, SHARED)) {
            return -1;
        }
        long number = 0;
        for (int i = name.length() - DIGITS; i < name.length(); i++) {
            int digit = name.charAt(i) - '0';
            if (digit < 0 || digit > 9) {
                return -1;
            }
            number = number * 10 + digit;
        }
        return number;
    }

    /// The nearest contenders before `number` that exclude it, one for each permit; none if there are fewer. It
    /// cannot have the lock before one of them is gone.
    static List<String> blockers(List<String> names, long number, LockSpec lock) {
        boolean shared = lock.kind().shared;
        TreeMap<Long, String> nearest = new TreeMap<>();
        long dropped = -1;
        for (String name : names) {
            long other = number(name);
            if (other < number && other > dropped && !(shared && hasMark(name, SHARED))) {
                nearest.put(other, name);
                if (nearest.size() > lock.permits()) {
                    dropped = nearest.firstKey();
                    nearest.remove(dropped);
                }
            }
        }
        return nearest.size() < lock.permits() ? List.of() : List.copyOf(nearest.values());
    }

    /// Whether a new contender would have to wait.
    static boolean isTaken(List<String> names, LockSpec lock) {
        return !blockers(names, Long.MAX_VALUE, lock).isEmpty();
    }

    /// The contenders, with the lowest number first.
    static List<String> inOrder(List<String> names) {
        return names.stream()
                .filter(name -> number(name) >= 0)
                .sorted(Comparator.comparingLong(QueueNames::number))
                .collect(Collectors.toList());
    }

    /// Whether the last contender has this id.
    static boolean endsWith(List<String> names, String id) {
        return names.stream()
                .max(Comparator.comparingLong(QueueNames::number))
                .orElse("")
                .startsWith(id);
    }

    static List<String> withId(List<String> names, String id) {
        List<String> found = new ArrayList<>(2);
        for (String name : names) {
            if (name.startsWith(id)) {
                found.add(name);
            }
        }
        found.sort(Comparator.comparingLong(QueueNames::number));
        return found;
    }

    private static boolean hasMark(String name, List<String> marks) {
        for (int i = 0; i < marks.size(); i++) {
            String mark = marks.get(i);
            if (name.startsWith(mark, name.length() - DIGITS - mark.length())) {
                return true;
            }
        }
        return false;
    }

    /// Whether a contender that excludes readers has queued after `number`.
    static boolean hasWriterAfter(List<String> names, long number) {
        return names.stream().anyMatch(name -> number(name) > number && !hasMark(name, SHARED));
    }

    /// The number of a contender, as the servers write it.
    static String digits(String name) {
        return name.substring(name.length() - DIGITS);
    }
}
