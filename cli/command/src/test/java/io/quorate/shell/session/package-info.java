@NullMarked
package io.quorate.shell.session;

import org.jspecify.annotations.NullMarked;
