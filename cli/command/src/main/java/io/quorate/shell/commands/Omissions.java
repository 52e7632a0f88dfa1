package io.quorate.shell.commands;

import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.shell.session.CommandFailedException;
import io.quorate.shell.session.ExitCode;
import java.util.ArrayList;
import java.util.List;

/// The znodes that a command for a whole subtree has left out, and why.
final class Omissions {
    private static final int SHOWN = 10;

    private final List<String> shown = new ArrayList<>();
    private long count;

    void add(String path, String reason) {
        count++;
        if (shown.size() < SHOWN) {
            shown.add("  " + path + ": " + reason);
        }
    }

    /// @throws RequestException if the failure does not concern this znode only
    void add(String path, RequestException failure, String action) {
        if (failure.is(Failure.NO_NODE)) {
            add(path, "its parent was left out");
        } else if (failure.is(Failure.NO_AUTH)) {
            add(path, "no permission to " + action);
        } else {
            throw failure;
        }
    }

    /// The first ones, one per line.
    String text() {
        return String.join(System.lineSeparator(), shown);
    }

    long count() {
        return count;
    }

    /// Ends the command with an exit code of its own if anything was left out.
    void report() {
        if (count == 0) {
            return;
        }
        List<String> lines = new ArrayList<>();
        lines.add("Incomplete: " + (count == 1 ? "1 znode was" : count + " znodes were") + " left out.");
        lines.addAll(shown);
        if (count > shown.size()) {
            lines.add("  and " + (count - shown.size()) + " more");
        }
        throw new CommandFailedException(String.join(System.lineSeparator(), lines), ExitCode.INCOMPLETE);
    }
}
