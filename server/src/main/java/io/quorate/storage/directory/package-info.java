/// A data directory as a whole: recovery, epochs, truncation, the installation of a snapshot, and purging. The
/// guarantees are those of {@link io.quorate.storage}.
@NullMarked
package io.quorate.storage.directory;

import org.jspecify.annotations.NullMarked;
