package io.quorate.launch;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads a log line by line while another process writes it. The server writes to a file and not to a pipe, so that a
/// slow terminal never blocks it.
final class LogFollower {
    /// The logger `io.quorate.election` explains elections in whole sentences. Log patterns may abbreviate its name.
    private static final Pattern ELECTION_LOG_LINE = Pattern.compile("i[a-z]*\\.q[a-z]*\\.election\\S*\\s+-\\s+(.*)");

    private static final int CHUNK_BYTES = 1 << 16;

    private final Path file;
    private long position;
    private String unfinished = "";

    LogFollower(Path file) {
        this.file = file;
    }

    /// The lines completed since the last call; at most one chunk.
    List<String> newLines() {
        byte[] chunk;
        try (var log = new RandomAccessFile(file.toFile(), "r")) {
            long size = log.length();
            if (size < position) {
                // The log was rotated by copying and truncating it.
                position = 0;
                unfinished = "";
            }
            chunk = new byte[(int) Math.min(CHUNK_BYTES, size - position)];
            log.seek(position);
            log.readFully(chunk);
        } catch (IOException e) {
            // The log does not exist yet, or was deleted.
            return List.of();
        }
        position += chunk.length;
        String text = unfinished + new String(chunk, StandardCharsets.UTF_8);
        int end = text.lastIndexOf('\n') + 1;
        unfinished = text.substring(end);
        return text.substring(0, end).lines().toList();
    }

    /// The message, if the line comes from that logger.
    static Optional<String> electionMessage(String line) {
        Matcher matcher = ELECTION_LOG_LINE.matcher(line);
        return matcher.find() ? Optional.of(String.valueOf(matcher.group(1)).strip()) : Optional.empty();
    }

    /// The end of the log, to explain why a server has ended.
    List<String> lastLines(int count) {
        try {
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            return text.lines().skip(Math.max(0, text.lines().count() - count)).toList();
        } catch (IOException e) {
            return List.of();
        }
    }
}
