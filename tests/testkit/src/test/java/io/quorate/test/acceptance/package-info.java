/// Tests of the test kit's two packaged jars: in the example projects, on other Javas, and under Curator's tests.
@NullMarked
package io.quorate.test.acceptance;

import org.jspecify.annotations.NullMarked;
