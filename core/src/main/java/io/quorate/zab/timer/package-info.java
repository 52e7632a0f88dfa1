/// The timers of a server. {@link Timeout} lists them all.
@NullMarked
package io.quorate.zab.timer;

import org.jspecify.annotations.NullMarked;
