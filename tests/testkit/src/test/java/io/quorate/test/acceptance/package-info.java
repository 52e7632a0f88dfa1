/// The test kit as others get it: two jars, in other projects, on other Javas and under tests that others wrote.
@NullMarked
package io.quorate.test.acceptance;

import org.jspecify.annotations.NullMarked;
