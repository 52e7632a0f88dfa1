package io.quorate.runtime;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;

/// The version of this build.
///
/// @param number such as `0.1.0`
/// @param builtAt the timestamp of the sources
public record Version(String number, Instant builtAt) {
    /// The ZooKeeper release with which this server is compatible. Tools expect the version line to start with it.
    public static final String ZOOKEEPER_VERSION = "3.9.6";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    public static Version current() {
        Properties properties = Resources.properties(Version.class, "build.properties");
        return new Version(
                Objects.requireNonNull(properties.getProperty("version")),
                Instant.parse(Objects.requireNonNull(properties.getProperty("time"))));
    }

    /// The version line of the four-letter words.
    public String line() {
        return ZOOKEEPER_VERSION + "-quorate-" + number + ", built on " + TIME.format(builtAt);
    }
}
