package io.quorate.acceptance.healing;

import io.quorate.acceptance.harness.DataFiles;
import io.quorate.acceptance.harness.DataFiles.LogRecord;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// What a failing disk does to a file. The file is changed in place, so its server may be running.
enum Harm {
    FLIPPED_BIT,
    TRUNCATION,
    ZEROED_BLOCK,
    MISSING_FILE;

    private static final int BLOCK_BYTES = 512;

    /// Damages the middle of the file's content.
    void applyTo(Path path) throws IOException {
        if (this == MISSING_FILE) {
            Files.delete(path);
            return;
        }
        long middle = middleOf(path);
        try (var file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(middle);
            if (this == FLIPPED_BIT) {
                int old = file.read();
                file.seek(middle);
                file.write(old ^ 0x04);
            } else if (this == ZEROED_BLOCK) {
                file.write(new byte[(int) Math.min(BLOCK_BYTES, file.length() - middle)]);
            } else {
                file.setLength(middle);
            }
        }
    }

    /// A log file ends with preallocated zeros.
    private static long middleOf(Path file) throws IOException {
        if (!file.getFileName().toString().startsWith("log.")) {
            return Files.size(file) / 2;
        }
        List<LogRecord> records = DataFiles.records(file);
        return (long) records.get(records.size() / 2).entry() + Long.BYTES;
    }
}
