package io.quorate.runtime;

import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The commit that this build was made from. Builds between two releases have the same version number.
final class Commit {
    /// Git appends `-dirty` if tracked files differ from the commit.
    private static final Pattern NAME = Pattern.compile("([0-9a-f]{12})[0-9a-f]*(-dirty|)");

    private Commit() {}

    /// Twelve digits, with `-dirty` if the sources were changed; `unknown` if they did not come from Git.
    static String current() {
        return of(Resources.properties(Commit.class, "commit.properties"));
    }

    /// A value that the build could not fill in is empty, or still a placeholder. Sources from an archive may have
    /// been added to another repository, whose commits are not ours: so the archive comes first.
    static String of(Properties properties) {
        return Stream.of("archive", "checkout")
                .map(key -> NAME.matcher(properties.getProperty(key, "")))
                .filter(Matcher::matches)
                .map(name -> name.group(1) + name.group(2))
                .findFirst()
                .orElse("unknown");
    }
}
