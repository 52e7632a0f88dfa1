package io.quorate.runtime.configuration;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// The declaration of a key, from a line of `keys.txt`. There, `-` is an empty column.
///
/// @param range of a number. `1..` and `0..1` make other values invalid; `raise 2` replaces smaller values with 2
/// @param declaredDefault a value, a text in parentheses that the manual shows instead, or both
/// @param expected completes the sentence "expected ..." for an invalid value, and names the unit
/// @param meaning for the manual; empty if the key shares the row of the previous key
/// @param section the heading in the manual
record Key(
        String name,
        Type type,
        String range,
        String declaredDefault,
        Set<Trait> traits,
        String expected,
        String meaning,
        String section) {
    private static final String RAISE = "raise ";

    enum Type {
        FLAG,
        /// ZooKeeper compares `yes` and `no` case-sensitively.
        YES_NO,
        INT,
        LONG,
        DECIMAL,
        TEXT,
        PATH,
        /// Any value is accepted, and none is used.
        ANY,
        /// Stands for all keys that differ from it only after the last dot.
        FAMILY
    }

    enum Trait {
        /// Implied unless the key has one of the next three traits.
        IMPLEMENTED,
        /// Tunes ZooKeeper internals which do not exist here, or enables what this server always does.
        WITHOUT_EFFECT,
        /// Setting it causes a warning.
        NOT_YET_SUPPORTED,
        /// It is read, but warnings and the manual treat it as unknown.
        UNLISTED,
        /// ZooKeeper reads it only from the file. It turns all other keys into system properties.
        SETTING,
        /// This server reads it only from the file. An invalid number or flag is an error.
        FILE_ONLY,
        /// An invalid number or flag is an error, so a typo cannot switch a guard off. Not for keys of ZooKeeper.
        STRICT,
        /// The value may contain `#`, so it has no comment.
        FILE_NAME,
        /// Quotes and comments stay in the value, as in ZooKeeper. For secrets, for keys that give rights to
        /// clients, and for keys that decide how data is read or written.
        LITERAL,
        /// Can disable ACLs or lose acknowledged writes. So the value is literal, and also keeps the invisible
        /// characters that ZooKeeper sees.
        VERBATIM,
        /// A list in which each word may have quotes; see {@link Whitelist}.
        WORDS,
        /// Its system property has no prefix `zookeeper.`.
        NO_PREFIX,
        /// Takes effect with `quorate reload`.
        RELOADABLE,
        /// Reloadable, also as soon as the file changes. Add no keys: operators prepare files for a later restart.
        WATCHED,
        /// A reloadable key that `conf` always shows, with the value in effect.
        CONF
    }

    /// Returns the keys of a line of `keys.txt`.
    static List<Key> parse(String line, String section) {
        String[] columns = line.split("\\|", 6);
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        for (String word : column(columns, 3).split(" ", -1)) {
            if (!word.isEmpty()) {
                traits.add(Trait.valueOf(word.toUpperCase(Locale.ROOT)));
            }
        }
        if (traits.contains(Trait.WATCHED)) {
            traits.add(Trait.RELOADABLE);
        }
        if (traits.contains(Trait.VERBATIM)) {
            traits.add(Trait.LITERAL);
        }
        if (!traits.contains(Trait.WITHOUT_EFFECT)
                && !traits.contains(Trait.NOT_YET_SUPPORTED)
                && !traits.contains(Trait.UNLISTED)) {
            traits.add(Trait.IMPLEMENTED);
        }
        String[] words = column(columns, 1).split(" ", 2);
        Type type = Type.valueOf(words[0].toUpperCase(Locale.ROOT));
        String range = column(words, 1);
        List<Key> keys = new ArrayList<>();
        for (String name : column(columns, 0).split(" ", -1)) {
            String meaning = keys.isEmpty() ? column(columns, 5) : "";
            keys.add(new Key(name, type, range, column(columns, 2), traits, column(columns, 4), meaning, section));
        }
        return keys;
    }

    private static String column(String[] columns, int index) {
        String text = index < columns.length ? columns[index].trim() : "";
        return text.equals("-") ? "" : text;
    }

    boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /// Empty if there is none, or if the reader computes it.
    String defaultValue() {
        int text = declaredDefault.indexOf('(');
        return text < 0 ? declaredDefault : declaredDefault.substring(0, text).trim();
    }

    /// The smallest valid number.
    long min() {
        int dots = range.indexOf("..");
        if (dots < 0) {
            return type == Type.INT ? Integer.MIN_VALUE : Long.MIN_VALUE;
        }
        return Long.parseLong(range.substring(0, dots));
    }

    /// The largest valid number.
    long max() {
        int dots = range.indexOf("..");
        if (dots < 0 || range.endsWith("..")) {
            return type == Type.INT ? Integer.MAX_VALUE : Long.MAX_VALUE;
        }
        return Long.parseLong(range.substring(dots + 2));
    }

    long raised(long number) {
        return range.startsWith(RAISE) ? Math.max(number, Long.parseLong(range.substring(RAISE.length()))) : number;
    }
}
