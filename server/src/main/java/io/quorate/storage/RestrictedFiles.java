package io.quorate.storage;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Creates the files that hold znodes, so that only their owner and their group can ever open them.
///
/// The umask or a default ACL decides what the group may do: backup jobs and Kubernetes' `fsGroup` rely on the group.
/// A new file takes the owner and the group of its directory, as far as the system permits. Otherwise one run as root
/// would leave files that the server's user cannot read. On Windows, a file inherits the ACL of its directory.
public final class RestrictedFiles {
    /// The primary groups of all accounts on macOS, on SUSE, and in Active Directory.
    private static final Set<String> GROUPS_OF_ALL_USERS = Set.of("staff", "users", "domain users");

    private static final boolean IS_GROUP_PRIVATE = isGroupPrivate();

    private static final int OTHERS = 0b000_000_111;
    private static final int OTHERS_WRITE = 0b000_000_010;
    private static final int GROUP = 0b000_111_000;
    private static final int SET_GROUP_ID = 1 << 10;
    private static final int PERMISSIONS = (1 << 12) - 1;

    private RestrictedFiles() {}

    /// Like {@link FileChannel#open}. A file that exists keeps its permissions.
    public static FileChannel open(Path file, OpenOption... options) throws IOException {
        boolean isNew = !Files.exists(file, NOFOLLOW_LINKS);
        FileChannel channel = FileChannel.open(file, Set.of(options), mode(file, "rw-"));
        if (isNew) {
            passToOwnerOfDirectory(file);
        }
        return channel;
    }

    /// The stream is not buffered.
    ///
    /// @throws FileAlreadyExistsException if `file` exists
    public static OutputStream create(Path file) throws IOException {
        return Channels.newOutputStream(open(file, StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW));
    }

    /// Creates `directory` if it is missing. Its parent must exist.
    static void createDirectory(Path directory, boolean isRestricted) throws IOException {
        Files.createDirectories(directory, isRestricted ? mode(directory, "rwx") : new FileAttribute<?>[0]);
        passToOwnerOfDirectory(directory);
    }

    /// Takes the access of other users from a file or a directory that ZooKeeper or an earlier release has created.
    /// It does not touch what an operator has opened to all writers, or has given the setgid bit, which a chmod can
    /// clear.
    ///
    /// @return whether the permissions have changed
    public static boolean restrict(Path path) {
        try {
            int mode = isUnix(path) ? (int) Files.getAttribute(path, "unix:mode") & PERMISSIONS : 0;
            if ((mode & OTHERS) == 0 || (mode & (OTHERS_WRITE | SET_GROUP_ID)) != 0) {
                return false;
            }
            Files.setAttribute(path, "unix:mode", mode & ~(IS_GROUP_PRIVATE ? OTHERS : OTHERS | GROUP));
            // Some file systems ignore a chmod.
            return ((int) Files.getAttribute(path, "unix:mode") & OTHERS) == 0;
        } catch (IOException ignored) {
            // It is missing or belongs to another user, or the file system has no permissions.
            return false;
        }
    }

    /// Gives `file` the permissions, the owner and the group of `model`, as far as the system permits.
    static void copyAccess(Path model, Path file) {
        if (isUnix(file)) {
            try {
                Files.setPosixFilePermissions(file, Files.getPosixFilePermissions(model));
            } catch (IOException ignored) {
                // The model is missing, or the file system has no permissions.
            }
            copyOwners(model, file, true);
        }
    }

    static void passToOwnerOfDirectory(Path made) {
        if (isUnix(made)) {
            copyOwners(made.resolveSibling("."), made, false);
        }
    }

    private static void copyOwners(Path model, Path file, boolean takesAnyGroup) {
        try {
            Map<String, Object> wanted = Files.readAttributes(model, "unix:uid,gid");
            Map<String, Object> found = Files.readAttributes(file, "unix:uid,gid", NOFOLLOW_LINKS);
            boolean isOtherGroup = !Objects.equals(found.get("gid"), wanted.get("gid"));
            if (isOtherGroup && (takesAnyGroup || !belongsToAllUsers(model))) {
                Files.setAttribute(file, "unix:gid", wanted.get("gid"), NOFOLLOW_LINKS);
            }
            if (!Objects.equals(found.get("uid"), wanted.get("uid"))) {
                Files.setAttribute(file, "unix:uid", wanted.get("uid"), NOFOLLOW_LINKS);
            }
        } catch (IOException ignored) {
            // Only root gives files away, and others choose only among their own groups.
        }
    }

    private static FileAttribute<?>[] mode(Path path, String access) {
        String permissions = access + (IS_GROUP_PRIVATE ? access : "---") + "---";
        return isUnix(path)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    /// Java does not tell the group of its process. `/proc/self` has that group, and a home directory usually does.
    private static boolean isGroupPrivate() {
        try {
            Path process = Path.of("/proc/self");
            Path own = Files.exists(process) ? process : Path.of(System.getProperty("user.home", ""));
            return !isUnix(own) || !belongsToAllUsers(own);
        } catch (IOException | InvalidPathException ignored) {
            // An account without a home directory is a service's.
            return true;
        }
    }

    private static boolean belongsToAllUsers(Path path) throws IOException {
        String group =
                Files.readAttributes(path, PosixFileAttributes.class).group().getName();
        return GROUPS_OF_ALL_USERS.contains(group.toLowerCase(Locale.ROOT));
    }

    static boolean isUnix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix");
    }
}
