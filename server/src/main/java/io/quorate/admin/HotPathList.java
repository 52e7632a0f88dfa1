package io.quorate.admin;

import io.quorate.metrics.PathUses;
import java.util.List;
import java.util.Locale;

/// Formats the most read and most written paths, for the HTTP command `hot_paths` and the four-letter word `hotp`.
public final class HotPathList {
    private static final int MOST = 20;

    private HotPathList() {}

    public static Fields fields(ServerStats stats) {
        return new Fields().with("reads", fields(stats.reads())).with("writes", fields(stats.writes()));
    }

    private static List<Fields> fields(PathUses uses) {
        return uses.hottest(MOST).stream()
                .map(hot -> new Fields().with("path", hot.path()).with("per_second", Numbers.rounded(hot.perSecond())))
                .toList();
    }

    /// The path is the last column, because it may contain any character.
    public static String text(ServerStats stats) {
        return lines("read", stats.reads()) + lines("write", stats.writes());
    }

    private static String lines(String what, PathUses uses) {
        StringBuilder text = new StringBuilder();
        uses.hottest(MOST)
                .forEach(hot -> text.append(String.format(
                        Locale.ROOT, "%s\t%s\t%s%n", what, Numbers.average(hot.perSecond()), hot.path())));
        return text.toString();
    }
}
