package io.quorate.runtime.configuration;

import io.quorate.admin.words.FourLetterAnswers;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Reads `4lw.commands.whitelist`.
public final class Whitelist {
    private static final String KEY = "4lw.commands.whitelist";

    /// Straight quotes come from shells and YAML files, typographic quotes from web pages.
    private static final Pattern QUOTES = Pattern.compile("[\"'\\u2018\\u2019\\u201c\\u201d]");

    private Whitelist() {}

    /// Returns the listed words plus those that are always allowed.
    static Set<String> read(ConfigValues values) {
        Set<String> words = new LinkedHashSet<>(Set.of("srvr"));
        if (Boolean.parseBoolean(values.text("readonlymode.enabled"))) {
            // Read-only clients send `isro` to find a server that accepts writes, also to standalone servers.
            words.add("isro");
        }
        String value = values.text(KEY);
        Set<String> listed = words(value);
        if (!listed.equals(split(value))) {
            values.warn(KEY + "=" + value + " is read as " + (listed.isEmpty() ? "nothing" : String.join(",", listed))
                    + ": write comments on lines of their own, and values without quotes.");
        }
        words.addAll(listed);
        List<String> unknown =
                words.stream().filter(word -> !isKnown(word)).sorted().toList();
        if (!unknown.isEmpty()) {
            values.warn(KEY + " contains unknown words: " + String.join(", ", unknown)
                    + ". Use lower-case words separated by commas, or * for all.");
        }
        return words;
    }

    /// Returns the words of the value, ignoring quotes and a trailing comment. Also includes every word that
    /// ZooKeeper would allow: it only splits at commas, even inside a comment.
    public static Set<String> words(String value) {
        Set<String> words = split(QUOTES.matcher(value.split("#", 2)[0]).replaceAll(""));
        split(value).stream().filter(Whitelist::isKnown).forEach(words::add);
        return words;
    }

    private static boolean isKnown(String word) {
        return word.equals("*") || FourLetterAnswers.KNOWN.contains(word);
    }

    private static Set<String> split(String value) {
        return new LinkedHashSet<>(ConfigValues.commaSeparated(value));
    }
}
