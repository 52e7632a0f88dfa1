/// Servers that crash, and disks that are full, fail or hang.
@NullMarked
package io.quorate.acceptance.disks;

import org.jspecify.annotations.NullMarked;
