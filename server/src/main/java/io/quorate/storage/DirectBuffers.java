package io.quorate.storage;

import java.nio.ByteBuffer;

/// The memory of a {@link DirectOutput}, aligned to blocks. A server begins with the small size, and changes to the
/// large one under load.
///
/// @param zeros is never written to
record DirectBuffers(ByteBuffer content, ByteBuffer zeros) {
    static final int BLOCK_BYTES = 4096;
    static final int MIN_ZEROS_BYTES = 64 << 10;
    static final int MAX_ZEROS_BYTES = 256 << 10;
    static final int MAX_CONTENT_BYTES = HugePage.BYTES - MAX_ZEROS_BYTES;

    private static final int MIN_CONTENT_BYTES = 64 << 10;

    static DirectBuffers small() {
        return split(aligned(MIN_CONTENT_BYTES + MIN_ZEROS_BYTES), MIN_CONTENT_BYTES);
    }

    boolean isLarge() {
        return content.capacity() == MAX_CONTENT_BYTES;
    }

    /// Large buffers with the same content.
    DirectBuffers enlarged() {
        ByteBuffer page = HugePage.tryAllocate();
        DirectBuffers large = split(page == null ? aligned(HugePage.BYTES) : page, MAX_CONTENT_BYTES);
        large.content.put(content.slice(0, content.position()));
        return large;
    }

    private static DirectBuffers split(ByteBuffer memory, int contentBytes) {
        return new DirectBuffers(
                memory.slice(0, contentBytes), memory.slice(contentBytes, memory.capacity() - contentBytes));
    }

    private static ByteBuffer aligned(int bytes) {
        return ByteBuffer.allocateDirect(bytes + BLOCK_BYTES - 1).alignedSlice(BLOCK_BYTES);
    }
}
