package io.quorate.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.command.CommandException;
import io.quorate.command.LocalFiles;
import io.quorate.model.Zxid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the files of a server cannot say about a chapter. It is kept in the file `index` beside `version-2`:
///
/// ```
/// first=0x100000004
/// from=2026-12-19T21:00:00.120Z
/// last=0x2000001a7
/// until=2026-12-19T23:00:00.482Z
/// confirmed=true
/// servers=1,2,3
/// ```
///
/// @param span what a leader has confirmed as committed; null if nothing
/// @param confirmed whether txns behind the span are committed, too. A new leader sends its history before a quorum
/// has it, and may fail before that.
/// @param servers the ids of the members, in ascending order; empty if they are unknown
record ChapterIndex(@Nullable Span span, boolean confirmed, List<Long> servers) {
    static final ChapterIndex EMPTY = new ChapterIndex(null, false, List.of());

    static final String NAME = "index";

    /// @return null for a chapter of release 0.2.0 or older, which has none
    static @Nullable ChapterIndex read(Path chapter) throws IOException {
        Path file = chapter.resolve(NAME);
        if (!Files.exists(file)) {
            return null;
        }
        try {
            Properties values = LocalFiles.readProperties(file, ISO_8859_1);
            Span span = values.containsKey("first")
                    ? new Span(
                            zxid(values, "first"),
                            millis(values, "from"),
                            zxid(values, "last"),
                            millis(values, "until"))
                    : null;
            List<Long> servers = Stream.of(value(values, "servers").split(",", -1))
                    .filter(id -> !id.isEmpty())
                    .map(Long::valueOf)
                    .toList();
            return new ChapterIndex(span, Boolean.parseBoolean(value(values, "confirmed")), servers);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new CommandException(file + " is damaged (" + e.getMessage()
                    + "). Delete it to restore from the snapshot and the log alone.");
        }
    }

    private static String value(Properties values, String key) {
        String value = values.getProperty(key);
        if (value == null) {
            throw new IllegalArgumentException(key + " is missing");
        }
        return value;
    }

    private static Zxid zxid(Properties values, String key) {
        return new Zxid(Long.decode(value(values, key)));
    }

    private static long millis(Properties values, String key) {
        return Instant.parse(value(values, key)).toEpochMilli();
    }

    /// Replaces the file in one step; durable when this returns.
    void write(Path chapter) throws IOException {
        String text = span == null
                ? ""
                : "first=" + span.first() + "\nfrom=" + Instant.ofEpochMilli(span.fromMillis()) + "\nlast="
                        + span.last() + "\nuntil=" + Instant.ofEpochMilli(span.untilMillis()) + "\n";
        text += "confirmed=" + confirmed + "\nservers="
                + servers.stream().map(String::valueOf).collect(Collectors.joining(",")) + "\n";
        Chapter.DISK.replace(chapter.resolve(NAME), chapter.resolve("unfinished-" + NAME), text.getBytes(ISO_8859_1));
    }
}
