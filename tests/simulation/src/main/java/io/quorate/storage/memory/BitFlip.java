package io.quorate.storage.memory;

import java.nio.file.Path;

/// A bit that was flipped in a stored file.
public record BitFlip(Path file, int offset, int bit, int sizeBytes) {
    @Override
    public String toString() {
        return "bit " + bit + " of byte " + offset + " of the " + sizeBytes + " bytes of " + file;
    }
}
