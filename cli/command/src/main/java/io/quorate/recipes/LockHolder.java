package io.quorate.recipes;

import io.quorate.admin.recipes.LockReport;
import io.quorate.admin.recipes.RecognizedLock;
import io.quorate.admin.recipes.Scope;
import io.quorate.admin.recipes.SessionReport;
import io.quorate.command.CommandException;
import io.quorate.command.PrintableText;
import io.quorate.command.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The holder that `locks free` shows, and then ends.
record LockHolder(RecognizedLock lock, String session) {
    static final String NOT_ALLOWED = "Not allowed: to end a session, you need the permission to delete all its"
            + " ephemeral znodes. Or log in as the super user.";

    /// @param wanted the value of `--session`
    /// @throws CommandException unless exactly one session is meant
    static LockHolder choose(LockReport report, Scope scope, @Nullable String wanted) {
        String path = PrintableText.of(scope.top());
        List<RecognizedLock> locks = report.locks().stream()
                .filter(lock -> lock.path().equals(scope.top()))
                .toList();
        if (locks.isEmpty()) {
            throw new CommandException(
                    report.unreadable() > 0
                            ? "No lock that this client may read is at " + path
                                    + ". Log in with --auth or --client-configuration."
                            : "No known lock is held at " + path + ". To list the locks, run quorate locks.");
        }
        List<LockHolder> holders = locks.stream()
                .flatMap(lock -> Stream.concat(lock.holders().stream(), lock.undecided().stream())
                        .map(one -> new LockHolder(lock, one.owner().session())))
                .distinct()
                .toList();
        List<LockHolder> meant = holders.stream()
                .filter(one -> wanted == null || one.session.equalsIgnoreCase(wanted))
                .toList();
        String table =
                String.join(System.lineSeparator(), LocksText.table(locks, report.time())) + System.lineSeparator();
        if (meant.isEmpty()) {
            throw new CommandException(table + (wanted == null ? "No session" : "That session no longer") + " holds "
                    + path + ". Nothing was changed.");
        } else if (meant.size() > 1) {
            throw new CommandException(table + path + " has several holders. Name one with --session ID.");
        } else if (meant.getFirst().session.isEmpty()) {
            throw new CommandException(table + "The holder's session is unknown: this client may not read its znode, or"
                    + " the znode is persistent. For a persistent znode, stop the holder, and then delete the znode.");
        }
        return meant.getFirst();
    }

    List<String> describe(LockReport report, SessionReport owned) {
        List<String> lines = new ArrayList<>(LocksText.table(List.of(lock), report.time()));
        lines.add("");
        lines.add("Session " + session + " owns " + Sentences.count(owned.count(), "ephemeral znode") + ":");
        owned.znodes().forEach(znode -> lines.add("  " + PrintableText.of(znode)));
        if (owned.count() > owned.znodes().size()) {
            lines.add("  and " + (owned.count() - owned.znodes().size()) + " that are not shown");
        }
        lines.add("Its client is disconnected at once. The session and these znodes end after its timeout of "
                + owned.timeoutMillis() / 1000 + " s.");
        return lines;
    }
}
