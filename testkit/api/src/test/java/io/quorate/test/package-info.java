@NullMarked
package io.quorate.test;

import org.jspecify.annotations.NullMarked;
