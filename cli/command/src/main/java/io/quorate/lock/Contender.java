package io.quorate.lock;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A client that has a lock or waits for it, represented by the name of its znode. The lowest number has the lock.
record Contender(String name, int number) {
    /// Curator: `_c_UUID-lock-0000000001`. kazoo: `UUID__lock__0000000001`, and `__rlock__` for a shared lock.
    private static final Pattern NAME = Pattern.compile("(?:lock-|__lock__|__rlock__)(-?\\d{9,10})$");

    /// Null for a znode that does not represent a contender.
    static @Nullable Contender of(String name) {
        Matcher matcher = NAME.matcher(name);
        if (!matcher.find()) {
            return null;
        }
        try {
            return new Contender(name, Integer.parseInt(matcher.group(1)));
        } catch (NumberFormatException ignored) {
            // Not from a server, whose numbers are ints.
            return null;
        }
    }
}
