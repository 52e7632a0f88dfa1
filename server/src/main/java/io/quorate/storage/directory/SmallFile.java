package io.quorate.storage.directory;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// A file whose content a running server has in memory, and can therefore write again.
interface SmallFile {
    /// How the file differs from what was last read or written; null if it does not. Any thread may ask, but the
    /// answer is certain only on the storage thread.
    @Nullable
    String problem();

    /// For the storage thread only.
    void rewrite() throws IOException;
}
