package io.quorate.subtree;

import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import java.util.ArrayList;
import java.util.List;

/// The znodes that an operation on a whole subtree has left out, and why.
public final class Omissions {
    private static final int SHOWN = 10;

    private final List<String> shown = new ArrayList<>();
    private final List<String> paths = new ArrayList<>();
    private boolean forbidden;
    private long count;

    /// For an operation that needs all znodes: the first request that fails ends it.
    public static Omissions forbidden() {
        Omissions omissions = new Omissions();
        omissions.forbidden = true;
        return omissions;
    }

    public void add(String path, String reason) {
        count++;
        if (shown.size() < SHOWN) {
            paths.add(path);
            shown.add("  " + path + ": " + reason);
        }
    }

    /// @throws RequestException if the failure does not concern this znode only
    public void add(String path, RequestException failure, String action) {
        if (forbidden || !(failure.is(Failure.NO_NODE) || failure.is(Failure.NO_AUTH))) {
            throw failure;
        }
        add(path, failure.is(Failure.NO_NODE) ? "its parent was left out" : "no permission to " + action);
    }

    /// The first ones, one per line.
    public String text() {
        return String.join(System.lineSeparator(), shown);
    }

    /// The paths of the first ones.
    public List<String> paths() {
        return paths.stream().distinct().toList();
    }

    public boolean areForbidden() {
        return forbidden;
    }

    public long count() {
        return count;
    }

    /// The count and the first omissions, for a person.
    public String summary() {
        String end = System.lineSeparator();
        return "Incomplete: " + (count == 1 ? "1 znode was" : count + " znodes were") + " left out." + end + text()
                + (count > shown.size() ? end + "  and " + (count - shown.size()) + " more" : "");
    }
}
