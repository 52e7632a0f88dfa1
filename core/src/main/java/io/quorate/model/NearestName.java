package io.quorate.model;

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
        int[][] distances = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    distances[i][j] = i + j;
                    continue;
                }
                int replaced = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
                int least = Math.min(
                        distances[i - 1][j - 1] + replaced, Math.min(distances[i - 1][j], distances[i][j - 1]) + 1);
                boolean swapped =
                        i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
                distances[i][j] = swapped ? Math.min(least, distances[i - 2][j - 2] + 1) : least;
            }
        }
        return distances[a.length()][b.length()];
    }
}
