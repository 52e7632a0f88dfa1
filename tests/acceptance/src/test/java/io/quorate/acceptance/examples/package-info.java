/// The programs in `examples` that lock, elect and register, and the page of the manual that shows them.
@NullMarked
package io.quorate.acceptance.examples;

import org.jspecify.annotations.NullMarked;
