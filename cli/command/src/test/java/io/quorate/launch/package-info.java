/// Tests without running servers.
@NullMarked
package io.quorate.launch;

import org.jspecify.annotations.NullMarked;
