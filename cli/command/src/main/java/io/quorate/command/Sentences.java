package io.quorate.command;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Parts of English sentences, and line breaks in them.
public final class Sentences {
    private Sentences() {}

    /// Returns "1 znode" or "2 znodes".
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /// Returns "server 1" or "servers 1 and 2".
    public static String servers(List<?> ids) {
        return (ids.size() == 1 ? "server " : "servers ") + enumerate(ids);
    }

    /// Returns "1, 2, 3".
    public static String list(Stream<?> items) {
        return items.map(String::valueOf).collect(Collectors.joining(", "));
    }

    /// Returns "1, 2 and 3".
    public static String enumerate(List<?> items) {
        String all = list(items.stream());
        int comma = all.lastIndexOf(", ");
        return comma < 0 ? all : all.substring(0, comma) + " and " + all.substring(comma + 2);
    }

    /// Breaks `text` between words. The first line begins with `prefix`, the others with as many blanks.
    public static List<String> wrap(String prefix, String text, int width) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder(prefix);
        for (String word : text.split("\\s+", -1)) {
            if (line.length() > prefix.length() && line.length() + 1 + word.length() > width) {
                lines.add(line.toString());
                line = new StringBuilder(" ".repeat(prefix.length()));
            }
            line.append(line.length() > prefix.length() ? " " : "").append(word);
        }
        lines.add(line.toString());
        return lines;
    }
}
