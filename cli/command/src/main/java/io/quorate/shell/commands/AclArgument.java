package io.quorate.shell.commands;

import io.quorate.command.CommandException;
import io.quorate.command.Credentials;
import io.quorate.model.Acl;
import io.quorate.shell.session.ShellSession;
import io.quorate.subtree.AclEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/// An ACL in the arguments of a command. An invalid part fails the command, except in `zkCli.sh`.
final class AclArgument {
    /// A hash in base64: SHA-1, or a longer one of `DigestAuthenticationProvider.digestAlg`.
    private static final Pattern HASH = Pattern.compile("[A-Za-z0-9+/]{27,}={0,2}");

    private AclArgument() {}

    /// Whether `word` has the form of an ACL; its parts may be invalid.
    static boolean looksLikeAcl(String word) {
        return Arrays.stream(word.split(",", 0)).allMatch(entry -> AclEntry.split(entry) != null);
    }

    /// The ACL for `path`, by the rules of the shell's style.
    static List<Acl> parse(String text, String path, ShellSession shell) {
        if (!shell.isZkCli()) {
            return parse(text, shell);
        }
        List<Acl> list = new ArrayList<>();
        for (String part : text.split(",", 0)) {
            AclEntry entry = AclEntry.split(part);
            if (entry == null) {
                shell.err().println(part + " does not have the form scheme:id:perm");
            } else {
                entry.unknownLetters().chars().forEach(c -> shell.err().println("Unknown perm type: " + (char) c));
                list.add(entry.acl());
            }
        }
        if (list.isEmpty()) {
            throw new CommandException("Acl is not valid : " + path);
        }
        return list;
    }

    /// @throws CommandException with the first invalid entry, or if the user declines a doubtful one
    static List<Acl> parse(String text, ShellSession shell) {
        List<Acl> list = new ArrayList<>();
        for (String entry : text.split(",", 0)) {
            Acl acl = AclEntry.parse(entry);
            if (acl == null) {
                throw new CommandException("\"" + entry + "\" is no entry of an ACL; expected SCHEME:ID:PERMISSIONS,"
                        + " for example world:anyone:cdrwa (create, delete, read, write, admin)");
            }
            if (acl.identity().scheme().equals("digest")) {
                checkHash(acl.identity().id(), entry.substring(entry.lastIndexOf(':') + 1), shell);
            }
            list.add(acl);
        }
        return list;
    }

    /// Servers compare the hash of a password. They accept any text in its place, and then no user has access.
    private static void checkHash(String id, String letters, ShellSession shell) {
        int colon = id.indexOf(':');
        if (colon < 0) {
            throw new CommandException("\"digest:" + id + "\" has no password; expected digest:USER:HASH:PERMISSIONS");
        }
        if (HASH.matcher(id.substring(colon + 1)).matches()) {
            return;
        }
        new Output(shell)
                .warning("No password matches the entry for " + id.substring(0, colon)
                        + ". An ACL needs the hash of the password: digest:" + Credentials.digestId(id) + ":"
                        + letters);
        if (!shell.confirms("Use the entry as you typed it?")) {
            throw new CommandException("Nothing was changed.");
        }
    }
}
