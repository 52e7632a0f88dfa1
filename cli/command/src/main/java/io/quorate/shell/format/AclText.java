package io.quorate.shell.format;

import io.quorate.command.PrintableText;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// ACLs as they are typed (`scheme:id:permissions`, comma-separated) and printed.
public final class AclText {
    private AclText() {}

    /// Prints invalid entries and letters to `complaints` and ignores them. The scheme ends at the first colon
    /// and the permissions begin after the last, so an id may contain colons.
    public static List<Acl> parse(String text, PrintStream complaints) {
        List<Acl> list = new ArrayList<>();
        for (String entry : text.split(",", 0)) {
            Acl parsed = parseOne(entry, complaints);
            if (parsed == null) {
                complaints.println(entry + " does not have the form scheme:id:perm");
            } else {
                list.add(parsed);
            }
        }
        return list;
    }

    /// As it is typed.
    public static String typed(Acl acl) {
        return acl.identity().scheme() + ":" + acl.identity().id() + ":" + acl.letters();
    }

    /// Null if it does not have the form `scheme:id:permissions`.
    private static @Nullable Acl parseOne(String entry, PrintStream complaints) {
        int first = entry.indexOf(':');
        int last = entry.lastIndexOf(':');
        return first < 0 || first == last
                ? null
                : new Acl(
                        permissions(entry.substring(last + 1), complaints),
                        new Identity(entry.substring(0, first), entry.substring(first + 1, last)));
    }

    /// For a terminal, where a line end in an id would look like a further entry.
    public static Acl printable(Acl acl) {
        return new Acl(
                acl.permissions(),
                new Identity(
                        acl.identity().scheme(), PrintableText.of(acl.identity().id())));
    }

    public static String of(Acl acl) {
        Identity who = acl.identity();
        return "'" + who.scheme() + ",'" + who.id() + System.lineSeparator() + ": " + acl.letters();
    }

    private static int permissions(String letters, PrintStream complaints) {
        int permissions = 0;
        for (int i = 0; i < letters.length(); i++) {
            int permission = Acl.permission(letters.charAt(i));
            if (permission == 0) {
                complaints.println("Unknown perm type: " + letters.charAt(i));
            }
            permissions |= permission;
        }
        return permissions;
    }
}
