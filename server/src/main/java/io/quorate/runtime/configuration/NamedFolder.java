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
/// @param meant the name as a person reads it
/// @param verbatim the name as ZooKeeper reads it
record NamedFolder(String key, String meant, String verbatim) {
    private static final String FORMAT = "version-2";
    private static final String LOCK = "quorate.lock";

    /// @param remarks receives a warning if the directory's name differs from the configured one
    /// @throws InvalidConfigException if two directories have data
    String find(List<String> remarks) throws InvalidConfigException {
        if (isPartOfName()) {
            return verbatim;
        }
        Path usual = path(meant);
        if (usual == null) {
            return inAnotherLocale(remarks);
        }
        Set<Path> others = others(usual);
        Path other = only(others, usual, FORMAT);
        if (other == null && !isIn(usual, FORMAT) && !isIn(usual, "myid")) {
            other = only(others, usual, "myid");
        }
        if (other != null) {
            remarks.add(key + "=" + meant + " has no data, but " + other
                    + " has: using that directory, as earlier starts did."
                    + " To change its name, stop the server, rename it to " + usual + " and correct the line.");
            return other.toString();
        }
        if (!List.of(meant, SavedText.garbled(meant)).contains(verbatim)) {
            remarks.add(key + "=" + verbatim + " is read as " + meant
                    + ": write comments on lines of their own, and values without quotes.");
        }
        return meant;
    }

    /// Handles a name that the process's locale cannot encode. ZooKeeper uses `java.io.File`, which writes `?`
    /// for each such character.
    private String inAnotherLocale(List<String> remarks) throws InvalidConfigException {
        String spelled = questionMarks(SavedText.garbled(meant));
        Path folder = path(spelled);
        if (folder == null || !isIn(folder, FORMAT)) {
            throw new InvalidConfigException(
                    key + "=" + meant + " has characters that the locale of this process cannot"
                            + " encode: start the server with LC_ALL=C.UTF-8, or use ASCII in the name");
        }
        remarks.add(key + "=" + meant + " has characters that the locale of this process cannot encode, and " + spelled
                + " has data: using that directory, as earlier starts did.");
        return spelled;
    }

    private static String questionMarks(String name) {
        return name.replaceAll("[^\\x00-\\x7f]", "?");
    }

    /// Returns the one other directory that contains `marker`, or null if `intendedPath` is the right directory.
    private @Nullable Path only(Set<Path> others, Path usual, String what) throws InvalidConfigException {
        List<Path> having = others.stream().filter(other -> isIn(other, what)).toList();
        Path written = path(verbatim);
        boolean asWritten = written != null && having.contains(written.toAbsolutePath());
        if (having.isEmpty() || (isIn(usual, what) && !asWritten)) {
            return null;
        }
        if (having.size() > 1 || isIn(usual, what)) {
            String all = Stream.concat(Stream.of(usual).filter(folder -> isIn(folder, what)), having.stream())
                    .map(folder -> "'" + folder + "'")
                    .collect(Collectors.joining(" and "));
            throw new InvalidConfigException(
                    key + "=" + meant + " can mean " + all + ", and each contains data: move away the data"
                            + " that does not belong to this server, and write the name without comment or quotes");
        }
        return having.getFirst();
    }

    /// Returns the directories that earlier starts may have created for the same line.
    private Set<Path> others(Path usual) {
        Set<Path> others = new LinkedHashSet<>();
        for (String name : List.of(verbatim, SavedText.garbled(meant))) {
            add(others, usual, path(name));
            add(others, usual, path(questionMarks(name)));
        }
        Path parent = usual.toAbsolutePath().getParent();
        String own = String.valueOf(usual.getFileName());
        if (parent != null && !isIn(usual, FORMAT)) {
            // The operator may already have removed the comment from the line.
            try (Stream<Path> siblings = Files.list(parent)) {
                siblings.filter(sibling -> isOwnWithComment(String.valueOf(sibling.getFileName()), own))
                        .forEach(sibling -> add(others, usual, sibling));
            } catch (IOException | UncheckedIOException e) {
                // A server that cannot list the parent is assumed to have no data there.
            }
        }
        return others;
    }

    private static boolean isOwnWithComment(String name, String own) {
        return name.contains("#")
                && List.of(own, SavedText.garbled(own))
                        .contains(SavedText.bare(name).strip());
    }

    private static void add(Set<Path> others, Path usual, @Nullable Path other) {
        if (other == null || other.equals(usual)) {
            return;
        }
        try {
            if (Files.isDirectory(other) && !(Files.exists(usual) && Files.isSameFile(other, usual))) {
                others.add(other.toAbsolutePath());
            }
        } catch (IOException e) {
            // Treated as missing.
        }
    }

    /// A lock file does not count as data: a failed start leaves one behind.
    private static boolean isIn(Path folder, String what) {
        Path wanted = folder.resolve(what);
        if (!what.equals(FORMAT)) {
            return Files.exists(wanted);
        }
        try (Stream<Path> files = Files.list(wanted)) {
            return files.anyMatch(file -> !file.endsWith(LOCK));
        } catch (IOException e) {
            return false;
        }
    }

    /// Whether the `#` belongs to an existing directory, as in `/mnt/disk #1/zookeeper`.
    private boolean isPartOfName() {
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
