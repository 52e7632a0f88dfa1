package io.quorate.runtime;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;

/// The version of this build.
///
/// @param number such as `0.1.0`
/// @param builtAt the time of the commit; 1980-02-01 if the sources did not come from Git
public record Version(String number, Instant builtAt) {
    /// The ZooKeeper release with which this server is compatible. Tools expect the version line to start with it.
    public static final String ZOOKEEPER_VERSION = "3.9.6";

    private static final String COMMAND_FILE = "commit.properties";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    public static Version current() {
        Properties build = Resources.properties(Version.class, "build.properties");
        // The command's jar names the last commit of a checkout. This jar has only the last that changed the server.
        if (Resources.find(Version.class, COMMAND_FILE) != null) {
            build.put(
                    "checkout",
                    Resources.properties(Version.class, COMMAND_FILE).getProperty("checkoutTime", ""));
        }
        return of(build);
    }

    static Version of(Properties build) {
        return new Version(Objects.requireNonNull(build.getProperty("version")), time(build));
    }

    /// A value that the build could not fill in is empty, or still a placeholder. Sources from an archive may have
    /// been added to another repository, whose commits are not ours: so the archive comes first.
    private static Instant time(Properties build) {
        for (String key : List.of("archive", "checkout", "time")) {
            String seconds = build.getProperty(key, "");
            if (seconds.matches("\\d+")) {
                return Instant.ofEpochSecond(Long.parseLong(seconds));
            }
        }
        return Instant.parse(Objects.requireNonNull(build.getProperty("time")));
    }

    /// The version line of the four-letter words.
    public String line() {
        return ZOOKEEPER_VERSION + "-quorate-" + number + ", built on " + TIME.format(builtAt);
    }
}
