package io.quorate.acceptance.soak;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/// Looks for errors in a growing log, and reads each line only once.
final class LogReader {
    private static final Pattern ERROR =
            Pattern.compile(" - ERROR |^Exception in thread |java\\.lang\\.OutOfMemoryError|^# A fatal error");

    private final Path log;
    private long offset;

    LogReader(Path log) {
        this.log = log;
    }

    /// The first error in the log, if there is one.
    Optional<String> firstError() throws IOException {
        if (!Files.exists(log)) {
            return Optional.empty();
        }
        try (FileChannel file = FileChannel.open(log);
                var lines = new BufferedReader(Channels.newReader(file.position(offset), ISO_8859_1))) {
            // The last line may be incomplete, so the next call begins with it.
            long start = offset;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                offset = start;
                if (ERROR.matcher(line).find()) {
                    return Optional.of(line);
                }
                start += line.length() + 1;
            }
            return Optional.empty();
        }
    }
}
