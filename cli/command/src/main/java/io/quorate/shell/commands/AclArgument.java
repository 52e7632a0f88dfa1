package io.quorate.shell.commands;

import io.quorate.auth.DigestScheme;
import io.quorate.command.CommandException;
import io.quorate.command.Credentials;
import io.quorate.model.Acl;
import io.quorate.shell.session.ShellSession;
import io.quorate.subtree.AclEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// An ACL in the arguments of a command. An invalid part fails the command. ZooKeeper's command line skips that part,
/// and the rest can lock all clients out.
final class AclArgument {
    private AclArgument() {}

    /// Whether `word` has the form of an ACL; its parts may be invalid.
    static boolean looksLikeAcl(String word) {
        return Arrays.stream(word.split(",", 0)).allMatch(entry -> AclEntry.split(entry) != null);
    }

    /// @throws CommandException with the first invalid entry
    static List<Acl> parse(String text, ShellSession shell) {
        List<Acl> list = new ArrayList<>();
        // A script with Windows line ends has a CR after its last argument.
        for (String entry : text.stripTrailing().split(",", 0)) {
            Acl acl = AclEntry.parse(entry);
            if (acl == null) {
                throw new CommandException("\"" + entry + "\" is no entry of an ACL; expected SCHEME:ID:PERMISSIONS,"
                        + " for example world:anyone:cdrwa (create, delete, read, write, admin)");
            }
            if (acl.identity().scheme().equals(DigestScheme.NAME)) {
                checkHash(acl, shell);
            }
            list.add(acl);
        }
        return list;
    }

    /// Servers accept any text in place of the hash. Then no user has access, and a password is stored in clear.
    private static void checkHash(Acl acl, ShellSession shell) {
        String id = acl.identity().id();
        if (id.indexOf(':') < 0) {
            throw new CommandException("\"digest:" + id + "\" has no password; expected digest:USER:HASH:PERMISSIONS");
        }
        if (!DigestScheme.hasHash(id)) {
            throw new CommandException("Nothing was changed. The entry for " + id.substring(0, id.indexOf(':'))
                    + " needs the hash of the password. "
                    + (id.endsWith(":x")
                            ? "`getAcl` shows x in its place, unless you have the permission admin. If x is"
                            : "If you have typed")
                    + " the password, write "
                    + shell.quoted("digest:" + Credentials.digestId(id) + ":" + acl.letters()));
        }
    }
}
