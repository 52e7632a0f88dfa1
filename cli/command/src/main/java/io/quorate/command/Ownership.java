package io.quorate.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.stream.Stream;

/// The owner of files that a command writes for a server.
public final class Ownership {
    private Ownership() {}

    /// What root has made goes, with its content, to the owner of its directory: the server runs as that user.
    public static void passToOwnerOfDirectory(Path made) throws IOException {
        UserPrincipal owner = Files.getOwner(made.resolveSibling("."));
        if (Files.getOwner(made, LinkOption.NOFOLLOW_LINKS).getName().equals("root")
                && !owner.getName().equals("root")) {
            try (Stream<Path> paths = Files.walk(made)) {
                for (Path path :
                        paths.filter(path -> !Files.isSymbolicLink(path)).toList()) {
                    Files.setOwner(path, owner);
                }
            }
        }
    }
}
