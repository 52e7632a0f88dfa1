package io.quorate.installation;

import java.lang.module.ModuleDescriptor.Version;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Interprets the versions that servers report.
public final class ServerRelease {
    private static final Pattern NUMBERS = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})");

    private ServerRelease() {}

    public static boolean isQuorate(String version) {
        return version.toLowerCase(java.util.Locale.ROOT).contains("quorate");
    }

    /// Returns the Apache ZooKeeper release; empty if the server is not ZooKeeper or its version is unknown.
    public static Optional<Version> ofApache(String version) {
        Matcher matcher = NUMBERS.matcher(version);
        return isQuorate(version) || !matcher.lookingAt()
                ? Optional.empty()
                : Optional.of(Version.parse(matcher.group()));
    }

    /// Whether this is an older ZooKeeper release; false if the version is unknown.
    public static boolean isApacheBefore(String version, String release) {
        return ofApache(version)
                .filter(own -> own.compareTo(Version.parse(release)) < 0)
                .isPresent();
    }
}
