/// The interface between storage and the file system, and the failure that stops a server.
@NullMarked
package io.quorate.storage.disk;

import org.jspecify.annotations.NullMarked;
