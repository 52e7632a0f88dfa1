/// Back-pressure on large reads, based on the replies that clients have not read yet.
@NullMarked
package io.quorate.runtime.backpressure;

import org.jspecify.annotations.NullMarked;
