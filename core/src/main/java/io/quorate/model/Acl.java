package io.quorate.model;

import java.util.List;

/// One entry of an access control list: the permissions granted to `identity`.
public record Acl(int permissions, Identity identity) {
    public static final int READ = 1;
    public static final int WRITE = 1 << 1;
    public static final int CREATE = 1 << 2;
    public static final int DELETE = 1 << 3;
    public static final int ADMIN = 1 << 4;
    public static final int ALL = READ | WRITE | CREATE | DELETE | ADMIN;

    /// One letter per permission bit, lowest bit first.
    private static final String LETTERS = "rwcda";

    /// The order in which the letters are printed.
    private static final String PRINT_ORDER = "cdrwa";

    /// Grants all permissions to anyone.
    public static final List<Acl> OPEN = List.of(new Acl(ALL, Identity.ANYONE));

    /// Grants read permission to anyone.
    public static final List<Acl> READ_ONLY = List.of(new Acl(READ, Identity.ANYONE));

    /// Returns the permission bit for `letter`, or 0 if the letter is unknown.
    public static int permission(char letter) {
        int bit = LETTERS.indexOf(letter);
        return bit < 0 ? 0 : 1 << bit;
    }

    /// Returns the permissions as letters: `cdrwa` for all.
    public String letters() {
        StringBuilder letters = new StringBuilder();
        PRINT_ORDER
                .chars()
                .filter(letter -> (permissions & permission((char) letter)) != 0)
                .forEach(letter -> letters.append((char) letter));
        return letters.toString();
    }
}
