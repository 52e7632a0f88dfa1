package io.quorate.runtime.configuration;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the directory that holds the data of `dataDir` or `dataLogDir`. ZooKeeper and release 0.1.0 treat a
/// trailing comment as part of the name, and read UTF-8 as ISO 8859-1. So existing servers may have their data
/// in `/data # snapshots` or in a directory with a garbled name. Such a server must not start empty, even after
/// the operator corrects the line.
///
/// @param intended the name as a person reads it
/// @param verbatim the name as ZooKeeper reads it
record DataDirLocator(String key, String intended, String verbatim) {
    private static final String VERSION_DIRECTORY = "version-2";
    private static final String LOCK = "quorate.lock";

    /// @param warnings receives a warning if the directory's name differs from the configured one
    /// @throws InvalidConfigException if two directories have data
    String find(List<String> warnings) throws InvalidConfigException {
        if (isHashPartOfName()) {
            return verbatim;
        }
        Path intendedPath = path(intended);
        if (intendedPath == null) {
            return findUnencodable(warnings);
        }
        Set<Path> others = alternatives(intendedPath);
        Path other = onlyOtherWith(others, intendedPath, VERSION_DIRECTORY);
        if (other == null && !contains(intendedPath, VERSION_DIRECTORY) && !contains(intendedPath, "myid")) {
            other = onlyOtherWith(others, intendedPath, "myid");
        }
        if (other != null) {
            warnings.add(key + "=" + intended + " has no data, but " + other
                    + " has: using that directory, as earlier starts did."
                    + " To change its name, stop the server, rename it to " + intendedPath + " and correct the line.");
            return other.toString();
        }
        boolean isWindowsPath = WindowsPaths.IS_WINDOWS
                && TextDecoder.stripQuotesAndComment(verbatim).equals(verbatim);
        if (!isWindowsPath && !List.of(intended, TextDecoder.asLatin1(intended)).contains(verbatim)) {
            warnings.add(key + "=" + verbatim + " is read as " + intended
                    + ": write comments on lines of their own, and values without quotes.");
        }
        return intended;
    }

    /// Handles a name that the process's locale cannot encode. ZooKeeper uses `java.io.File`, which writes `?`
    /// for each such character.
    private String findUnencodable(List<String> warnings) throws InvalidConfigException {
        String withQuestionMarks = questionMarks(TextDecoder.asLatin1(intended));
        Path folder = path(withQuestionMarks);
        if (folder == null || !contains(folder, VERSION_DIRECTORY)) {
            throw new InvalidConfigException(
                    key + "=" + intended + " has characters that the locale of this process cannot"
                            + " encode: start the server with LC_ALL=C.UTF-8, or use ASCII in the name");
        }
        warnings.add(key + "=" + intended + " has characters that the locale of this process cannot encode, and "
                + withQuestionMarks + " has data: using that directory, as earlier starts did.");
        return withQuestionMarks;
    }

    private static String questionMarks(String name) {
        return name.replaceAll("[^\\x00-\\x7f]", "?");
    }

    /// Returns the one other directory that contains `marker`, or null if `intendedPath` is the right directory.
    private @Nullable Path onlyOtherWith(Set<Path> others, Path intendedPath, String marker)
            throws InvalidConfigException {
        List<Path> matches =
                others.stream().filter(other -> contains(other, marker)).toList();
        Path written = path(verbatim);
        boolean asWritten = written != null && matches.contains(written.toAbsolutePath());
        if (matches.isEmpty() || (contains(intendedPath, marker) && !asWritten)) {
            return null;
        }
        if (matches.size() > 1 || contains(intendedPath, marker)) {
            String all = Stream.concat(
                            Stream.of(intendedPath).filter(folder -> contains(folder, marker)), matches.stream())
                    .map(folder -> "'" + folder + "'")
                    .collect(Collectors.joining(" and "));
            throw new InvalidConfigException(
                    key + "=" + intended + " can mean " + all + ", and each contains data: move away the data"
                            + " that does not belong to this server, and write the name without comment or quotes");
        }
        return matches.getFirst();
    }

    /// Returns the directories that earlier starts may have created for the same line.
    private Set<Path> alternatives(Path intendedPath) {
        Set<Path> others = new LinkedHashSet<>();
        for (String name : List.of(verbatim, TextDecoder.asLatin1(intended))) {
            add(others, intendedPath, path(name));
            add(others, intendedPath, path(questionMarks(name)));
        }
        Path parent = intendedPath.toAbsolutePath().getParent();
        String own = String.valueOf(intendedPath.getFileName());
        if (parent != null && !contains(intendedPath, VERSION_DIRECTORY)) {
            // The operator may already have removed the comment from the line.
            try (Stream<Path> siblings = Files.list(parent)) {
                siblings.filter(sibling -> isNameWithComment(String.valueOf(sibling.getFileName()), own))
                        .forEach(sibling -> add(others, intendedPath, sibling));
            } catch (IOException | UncheckedIOException e) {
                // A server that cannot list the parent is assumed to have no data there.
            }
        }
        return others;
    }

    private static boolean isNameWithComment(String name, String own) {
        return name.contains("#")
                && List.of(own, TextDecoder.asLatin1(own))
                        .contains(TextDecoder.stripQuotesAndComment(name).strip());
    }

    private static void add(Set<Path> others, Path intendedPath, @Nullable Path other) {
        if (other == null || other.equals(intendedPath)) {
            return;
        }
        try {
            if (Files.isDirectory(other) && !(Files.exists(intendedPath) && Files.isSameFile(other, intendedPath))) {
                others.add(other.toAbsolutePath());
            }
        } catch (IOException e) {
            // Treated as missing.
        }
    }

    /// A lock file does not count as data: a failed start leaves one behind.
    private static boolean contains(Path folder, String marker) {
        Path wanted = folder.resolve(marker);
        if (!marker.equals(VERSION_DIRECTORY)) {
            return Files.exists(wanted);
        }
        try (Stream<Path> files = Files.list(wanted)) {
            return files.anyMatch(file -> !file.endsWith(LOCK));
        } catch (IOException e) {
            return false;
        }
    }

    /// Whether the `#` belongs to an existing directory, as in `/mnt/disk #1/zookeeper`.
    private boolean isHashPartOfName() {
        int slash = verbatim.indexOf('/', Math.max(0, verbatim.indexOf(" #")));
        Path above = slash > 0 && verbatim.contains(" #") ? path(verbatim.substring(0, slash)) : null;
        return above != null && Files.isDirectory(above);
    }

    private static @Nullable Path path(String name) {
        try {
            return Path.of(name);
        } catch (InvalidPathException e) {
            return null;
        }
    }
}
