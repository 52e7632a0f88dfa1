package io.quorate.simulation.world;

import io.quorate.storage.memory.FaultyDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/// The ways in which a file can be damaged.
public enum Damage {
    FLIPPED_BIT,
    ZEROED_RANGE,
    CUT_SHORT,
    DELETED;

    private static final Damage[] BY_NUMBER = values();
    private static final int MAX_ZEROED_BYTES = 512;

    public static final int COUNT = BY_NUMBER.length;

    /// The kind with the given number, starting at 0.
    public static Damage of(int number) {
        return BY_NUMBER[number];
    }

    /// Damages a file that is not empty, durably.
    ///
    /// @return a description for the trace
    String applyTo(FaultyDisk disk, Path file, RandomGenerator random) {
        byte[] content = disk.contentOf(file);
        int offset = random.nextInt(usedBytes(content));
        switch (this) {
            case FLIPPED_BIT -> {
                content[offset] ^= (byte) (1 << random.nextInt(Byte.SIZE));
                disk.put(file, content);
            }
            case ZEROED_RANGE -> {
                int end = Math.min(content.length, offset + 1 + random.nextInt(MAX_ZEROED_BYTES));
                Arrays.fill(content, offset, end, (byte) 0);
                disk.put(file, content);
            }
            case CUT_SHORT -> disk.put(file, Arrays.copyOf(content, offset));
            case DELETED -> delete(disk, file);
        }
        return "%s: %s at byte %d of %d".formatted(file, this, offset, content.length);
    }

    /// The length without the zeros that pad a log.
    static int usedBytes(byte[] content) {
        int end = content.length;
        while (end > 1 && content[end - 1] == 0) {
            end--;
        }
        return end;
    }

    private static void delete(FaultyDisk disk, Path file) {
        try {
            disk.delete(file);
            disk.syncDirectory(file.resolveSibling(""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
