package io.quorate.admin;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Removes passwords and other secrets from settings before they are shown or logged.
public final class Secrets {
    private static final String HIDDEN = "(not shown)";

    /// A setting is secret if its name contains one of these words.
    private static final List<String> SECRET_WORDS =
            List.of("password", "passwd", "secret", "token", "credential", "superdigest", "superuser");

    /// Matches up to the last `@`, since people write passwords into URLs without escaping them.
    private static final Pattern USER_AND_PASSWORD = Pattern.compile("^(.*?://)?.*@", Pattern.DOTALL);

    /// Some services take their API key in the query.
    private static final Pattern QUERY = Pattern.compile("\\?.*", Pattern.DOTALL);

    /// The end of a line that continues on the next one: an odd number of backslashes.
    private static final Pattern CONTINUED = Pattern.compile("(?<!\\\\)(\\\\\\\\)*+\\\\$");

    private static final Pattern COMMENT = Pattern.compile("\\s*[#!]");

    /// A key that is separated from its value only by whitespace, which properties files allow.
    private static final Pattern KEY_BEFORE_BLANKS = Pattern.compile("[\\s#!]*+[^\\s=:]++(?=\\s++[^=:])");

    private Secrets() {}

    /// The value of a setting without its secrets.
    public static String redact(String name, String value) {
        return isSecret(name) ? HIDDEN : withoutSecretsOfUrl(value);
    }

    /// A URL, which need not be valid, without user, password and query.
    public static String redactUrl(String url) {
        String withoutUser = USER_AND_PASSWORD.matcher(url).replaceFirst("$1" + HIDDEN + "@");
        return QUERY.matcher(withoutUser).replaceFirst("?" + HIDDEN);
    }

    private static String withoutSecretsOfUrl(String text) {
        int separator = text.indexOf("://");
        return separator < 0 ? text : text.substring(0, separator) + redactUrl(text.substring(separator));
    }

    private static boolean isSecret(String name) {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        return SECRET_WORDS.stream().anyMatch(lowerCase::contains);
    }

    /// The text of a properties file without its secrets, also those in comments. Continued lines are joined.
    public static String redactFile(String settings) {
        List<String> redacted = new ArrayList<>();
        for (Iterator<String> lines = settings.lines().iterator(); lines.hasNext(); ) {
            String line = lines.next();
            while (lines.hasNext()
                    && CONTINUED.matcher(line).find()
                    && !COMMENT.matcher(line).lookingAt()) {
                line = line.substring(0, line.length() - 1) + lines.next().stripLeading();
            }
            redacted.add(redactLine(line));
        }
        return String.join("\n", redacted);
    }

    private static String redactLine(String line) {
        Matcher key = KEY_BEFORE_BLANKS.matcher(line);
        String name = key.lookingAt() && isSecret(key.group()) ? key.group() : line.split("[=:]", 2)[0];
        return isSecret(name) ? name + "=" + HIDDEN : withoutSecretsOfUrl(line);
    }
}
