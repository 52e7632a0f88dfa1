/// A lock provider for ShedLock. It does not need Spring.
@NullMarked
package io.quorate.shedlock;

import org.jspecify.annotations.NullMarked;
