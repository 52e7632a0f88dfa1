@NullMarked
package io.quorate.shell.format;

import org.jspecify.annotations.NullMarked;
