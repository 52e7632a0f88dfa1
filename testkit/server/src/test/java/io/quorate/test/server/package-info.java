@NullMarked
package io.quorate.test.server;

import org.jspecify.annotations.NullMarked;
