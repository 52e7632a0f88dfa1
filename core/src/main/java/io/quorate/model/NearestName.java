package io.quorate.model;

import java.util.Arrays;
import java.util.Collection;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Finds the name that a misspelt word was meant to be.
public final class NearestName {
    private NearestName() {}

    /// A question to append to a message, such as " Did you mean `get`?"; empty if no name is near.
    public static String question(String word, Collection<String> names) {
        String nearest = of(word, names);
        return nearest == null ? "" : " Did you mean `" + nearest + "`?";
    }

    /// Null if no name is near. A name that begins with the word is nearer than a misspelt one.
    public static @Nullable String of(String word, Collection<String> names) {
        String wanted = word.toLowerCase(Locale.ROOT);
        String nearest = null;
        int least = Math.max(1, wanted.length() / 3) + 1;
        for (String name : names) {
            String candidate = name.toLowerCase(Locale.ROOT);
            int distance = candidate.equals(wanted) ? 0 : distance(wanted, candidate);
            if (distance > 1 && wanted.length() > 1 && candidate.startsWith(wanted)) {
                distance = 1;
            }
            if (distance < least) {
                least = distance;
                nearest = name;
            }
        }
        return nearest;
    }

    /// How many letters must be inserted, deleted, replaced or swapped with their neighbour.
    public static int distance(String a, String b) {
        // A row of the table depends only on the two before it.
        int[][] rows = new int[3][b.length() + 1];
        Arrays.setAll(rows[0], j -> j);
        for (int i = 1; i <= a.length(); i++) {
            int[] row = rows[i % 3];
            int[] above = rows[(i - 1) % 3];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int replaced = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
                int least = Math.min(above[j - 1] + replaced, Math.min(above[j], row[j - 1]) + 1);
                boolean swapped =
                        i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
                row[j] = swapped ? Math.min(least, rows[(i - 2) % 3][j - 2] + 1) : least;
            }
        }
        return rows[a.length() % 3][b.length()];
    }
}
