package io.quorate.shell.session;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// Paths relative to the current znode, with `.` and `..`, which are no names of znodes.
public final class RelativePath {
    private RelativePath() {}

    /// The absolute path of `word`. A slash at the end is ignored, as completion leaves one.
    ///
    /// @param current the current znode; null if there is none, and `word` stays as it is
    public static String resolve(@Nullable String current, String word) {
        if (current == null || word.isEmpty()) {
            return word;
        }
        Deque<String> names = new ArrayDeque<>();
        String whole = word.startsWith("/") ? word : current + "/" + word;
        for (String name : whole.split("/", -1)) {
            if (name.equals("..")) {
                names.pollLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.addLast(name);
            }
        }
        return "/" + String.join("/", names);
    }

    /// The same for the beginning of a sequential znode's path, which may end with a slash.
    static String resolvePrefix(@Nullable String current, String word) {
        String path = resolve(current, word);
        return current != null && word.endsWith("/") && !path.equals("/") ? path + "/" : path;
    }
}
