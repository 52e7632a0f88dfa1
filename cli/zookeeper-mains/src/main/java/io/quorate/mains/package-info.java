/// Entry points that any Java from 8 on can load, so that it can report that it is too old.
@NullMarked
package io.quorate.mains;

import org.jspecify.annotations.NullMarked;
