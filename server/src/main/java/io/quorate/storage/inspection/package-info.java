/// Reads the files of a running or stopped server for tools: which files are intact, and who changed a znode.
/// Changes nothing.
@NullMarked
package io.quorate.storage.inspection;

import org.jspecify.annotations.NullMarked;
