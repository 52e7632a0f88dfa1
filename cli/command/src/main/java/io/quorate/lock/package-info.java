/// `quorate lock`: runs a command while it holds a lock of the ensemble. Other packages do not use it.
@NullMarked
package io.quorate.lock;

import org.jspecify.annotations.NullMarked;
