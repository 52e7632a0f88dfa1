package io.quorate.shell.session;

import io.quorate.auth.DigestScheme;
import io.quorate.command.CommandException;
import io.quorate.model.NearestName;
import io.quorate.model.ShellWord;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// The lines typed in this run of the shell, numbered from 0. They are kept in memory only, as those of `zkCli.sh`
/// contain passwords. `quorate shell` leaves out lines with credentials.
public final class CommandHistory {
    private static final int SHOWN = 11;

    /// Older lines are dropped; their numbers are not reused.
    private static final int MAX_LINES = 10_000;

    /// With a user, and a password or its hash.
    private static final Pattern ACL_ENTRY = Pattern.compile("\\b(?:digest|auth):([^:,\\s]+:[^:]+):");

    private final ShellStyle style;
    private final List<String> lines = new ArrayList<>();
    private int forgotten;

    CommandHistory(ShellStyle style) {
        this.style = style;
    }

    /// Whether a line has credentials, also if its command is misspelt.
    public static boolean hasCredentials(String line) {
        String first = line.strip().split("\\s", 2)[0].replaceAll("[\"']", "");
        return NearestName.of(first, List.of("addauth")) != null
                || ACL_ENTRY.matcher(line).results().anyMatch(entry -> !DigestScheme.hasHash(entry.group(1)));
    }

    public void add(String line) {
        if (style == ShellStyle.QUORATE && hasCredentials(line)) {
            return;
        }
        if (lines.size() == MAX_LINES) {
            lines.removeFirst();
            forgotten++;
        }
        lines.add(line);
    }

    /// Writes a word of an advised command for where the user types: at this shell's prompt, or in a POSIX shell.
    public String quoted(String word) {
        return count() > 0 ? LineSplitter.quoted(word, style) : ShellWord.quoted(word);
    }

    /// The number of lines so far.
    public int count() {
        return forgotten + lines.size();
    }

    /// The last lines with their numbers.
    public List<String> recent() {
        List<String> recent = new ArrayList<>();
        for (int i = Math.max(0, lines.size() - SHOWN); i < lines.size(); i++) {
            recent.add(forgotten + i + " - " + lines.get(i));
        }
        return recent;
    }

    /// Returns the line with this number, and replaces the last line, the `redo`, by it.
    public String redo(int number) {
        int index = number - forgotten;
        if (index < 0 || index >= lines.size()) {
            throw new CommandException("Command index out of range");
        }
        String line = lines.get(index);
        if (line.strip().equals("redo") || line.strip().startsWith("redo ")) {
            throw new CommandException("No redoing redos");
        }
        lines.set(lines.size() - 1, line);
        return line;
    }
}
