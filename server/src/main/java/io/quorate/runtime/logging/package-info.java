/// The log levels that `zoo.cfg` sets.
@NullMarked
package io.quorate.runtime.logging;

import org.jspecify.annotations.NullMarked;
