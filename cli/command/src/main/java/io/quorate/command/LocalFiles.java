package io.quorate.command;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/// What several commands do with the files of this machine.
public final class LocalFiles {
    private LocalFiles() {}

    /// @throws IllegalArgumentException if the file has an invalid escape
    public static Properties readProperties(Path file, Charset charset) throws IOException {
        Properties properties = new Properties();
        // A byte-order mark would become a part of the first key.
        properties.load(new StringReader(Files.readString(file, charset).replace("\uFEFF", "")));
        return properties;
    }

    /// The entries of a directory, sorted; none if there is no such directory.
    public static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> paths = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            return paths.sorted().toList();
        }
    }

    /// The absolute path itself, or its nearest parent that exists.
    public static Path nearestExisting(Path wanted) {
        Path path = wanted.toAbsolutePath();
        while (!Files.exists(path) && path.getParent() != null) {
            path = path.getParent();
        }
        return path;
    }

    /// `Files.getFileStore` searches the mount table, and fails in a chroot and in some containers.
    ///
    /// @return `Long.MAX_VALUE` if the file system reports no size
    public static long freeBytes(Path existing) {
        return existing.toFile().getTotalSpace() == 0
                ? Long.MAX_VALUE
                : existing.toFile().getUsableSpace();
    }

    /// Whether two existing paths are on one file system.
    public static boolean shareFileSystem(Path one, Path other) throws IOException {
        return one.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? Files.getAttribute(one, "unix:dev").equals(Files.getAttribute(other, "unix:dev"))
                : Files.getFileStore(one).equals(Files.getFileStore(other));
    }

    /// Deletes a directory with its content, if it exists. Links are not followed.
    public static void deleteAll(Path directory) throws IOException {
        if (Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            for (Path path : withContent(directory).reversed()) {
                Files.delete(path);
            }
        }
    }

    /// What root has made goes, with its content, to the owner of its directory: the server runs as
    /// that user.
    public static void passToOwnerOfDirectory(Path made) throws IOException {
        UserPrincipal owner = Files.getOwner(made.resolveSibling("."));
        if (Files.getOwner(made, LinkOption.NOFOLLOW_LINKS).getName().equals("root")
                && !owner.getName().equals("root")) {
            for (Path path : withContent(made)) {
                if (!Files.isSymbolicLink(path)) {
                    Files.setOwner(path, owner);
                }
            }
        }
    }

    /// Lists each directory before its content.
    public static List<Path> withContent(Path top) throws IOException {
        try (Stream<Path> paths = Files.walk(top)) {
            return paths.toList();
        }
    }
}
