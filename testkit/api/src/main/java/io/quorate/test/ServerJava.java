package io.quorate.test;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds a Java installation for the servers if the test's Java is too old for them.
final class ServerJava {
    static final String PROPERTY = "quorate.test.java";

    private static final String VARIABLE = "QUORATE_TEST_JAVA";
    private static final int MIN_VERSION = 21;
    private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"?(\\d{1,4})");

    /// Usual locations of Java installations. Relative paths are resolved against the user's home.
    private static final List<String> FOLDERS = List.of(
            "/usr/lib/jvm",
            "/usr/lib64/jvm",
            "/usr/java",
            "/opt",
            "/opt/java",
            "/opt/homebrew/opt",
            "/usr/local/opt",
            "/Library/Java/JavaVirtualMachines",
            "Library/Java/JavaVirtualMachines",
            ".sdkman/candidates/java",
            ".jdks",
            ".gradle/jdks",
            ".asdf/installs/java",
            ".local/share/mise/installs/java");

    /// Cached, as the search reads many folders.
    private static volatile @Nullable Path newestInstalled;

    private ServerJava() {}

    /// Returns the Java home for a child process, or null if the servers run in this process.
    static @Nullable Path find() {
        String configured = System.getProperty(PROPERTY, System.getenv(VARIABLE));
        if (configured == null || configured.isBlank()) {
            if (Runtime.version().feature() < MIN_VERSION && newestInstalled == null) {
                newestInstalled = newest(installedHomes());
            }
            return newestInstalled;
        }
        if (featureVersion(Path.of(configured)) < MIN_VERSION) {
            throw new IllegalStateException(PROPERTY + " or " + VARIABLE + " is " + configured
                    + "; expected the home of Java " + MIN_VERSION + " or newer");
        }
        return Path.of(configured);
    }

    static Path newest(List<Path> homes) {
        return homes.stream()
                .filter(home -> featureVersion(home) >= MIN_VERSION)
                .max(Comparator.comparingInt(ServerJava::featureVersion))
                .orElseThrow(() -> new IllegalStateException("The servers need Java " + MIN_VERSION
                        + " or newer, and none was found: install one in addition to the Java of your tests"
                        + " (https://adoptium.net), and set " + VARIABLE
                        + " to its home directory if it is still not found"));
    }

    private static List<Path> installedHomes() {
        var homes = new ArrayList<Path>();
        // CI runners set variables such as JAVA_HOME_21_X64.
        System.getenv().forEach((name, value) -> {
            if (name.startsWith("JAVA_HOME") && new File(value).isDirectory()) {
                homes.add(Path.of(value));
            }
        });
        for (String bin : System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
            if (new File(bin, "java").exists() || new File(bin, "java.exe").exists()) {
                homes.add(Path.of(bin, ".."));
            }
        }
        Path user = Path.of(System.getProperty("user.home"));
        FOLDERS.forEach(folder -> addAllIn(user.resolve(folder), homes));
        addAllIn(Path.of(System.getProperty("java.home"), ".."), homes);
        return homes;
    }

    private static void addAllIn(Path folder, List<Path> homes) {
        try (DirectoryStream<Path> children = Files.newDirectoryStream(folder)) {
            for (Path child : children) {
                homes.addAll(List.of(
                        child, child.resolve("Contents/Home"), child.resolve("libexec/openjdk.jdk/Contents/Home")));
            }
        } catch (IOException ignored) {
            // Most of these folders do not exist.
        }
    }

    /// Returns the feature version of the Java in `home`, or 0 if there is none.
    private static int featureVersion(Path home) {
        if (!Files.isExecutable(home.resolve("bin/java")) && !Files.exists(home.resolve("bin/java.exe"))) {
            return 0;
        }
        try {
            Matcher version = VERSION.matcher(Files.readString(home.resolve("release")));
            return version.find() ? Integer.parseInt(version.group(1)) : 0;
        } catch (IOException ignored) {
            return 0;
        }
    }
}
