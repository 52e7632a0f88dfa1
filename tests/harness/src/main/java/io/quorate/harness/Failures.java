package io.quorate.harness;

import java.util.ArrayList;
import java.util.List;

/// Shortens failures to one line, because a build's summary shows little more than the first line of a message.
public final class Failures {
    private static final int MAX_CHARS = 400;
    private static final int MAX_CAUSES = 3;

    private Failures() {}

    /// The failure and its causes. The type of an assertion's error says nothing, and is left out.
    public static String brief(Throwable failure) {
        List<String> chain = new ArrayList<>();
        for (Throwable each = failure; each != null && chain.size() <= MAX_CAUSES; each = each.getCause()) {
            chain.add(brief(each instanceof AssertionError ? String.valueOf(each.getMessage()) : each.toString()));
        }
        return String.join("; caused by ", chain);
    }

    /// Keeps the start and the end of a long text: the end of an assertion has what it expected.
    public static String brief(String text) {
        String line = text.strip().replaceAll("\\s+", " ");
        return line.length() <= MAX_CHARS
                ? line
                : line.substring(0, MAX_CHARS / 2) + " ... " + line.substring(line.length() - MAX_CHARS / 2);
    }
}
