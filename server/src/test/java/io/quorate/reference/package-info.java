/// Keeps the reference pages of the manual in step with the code. The tests are beside the code that they list.
@NullMarked
package io.quorate.reference;

import org.jspecify.annotations.NullMarked;
