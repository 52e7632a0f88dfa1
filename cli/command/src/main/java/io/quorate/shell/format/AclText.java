package io.quorate.shell.format;

import io.quorate.command.PrintableText;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.subtree.AclEntry;
import java.util.List;
import java.util.stream.Stream;

/// Formats an entry of an ACL.
public final class AclText {
    private AclText() {}

    /// As ZooKeeper's command line does.
    public static String forZkCli(Acl acl, boolean terminal) {
        Identity identity = acl.identity();
        return "'" + identity.scheme() + ",'" + (terminal ? PrintableText.of(identity.id()) : identity.id())
                + System.lineSeparator() + ": " + acl.letters();
    }

    /// As it is typed. A terminal also shows the permissions as words, and no line end in an id, which would look
    /// like a further entry.
    public static String of(Acl acl, boolean terminal) {
        if (!terminal) {
            return AclEntry.format(acl);
        }
        List<String> words = Stream.of("create", "delete", "read", "write", "admin")
                .filter(word -> (acl.permissions() & Acl.permission(word.charAt(0))) != 0)
                .toList();
        return "%-30s  %s".formatted(PrintableText.of(AclEntry.format(acl)), String.join(", ", words));
    }
}
