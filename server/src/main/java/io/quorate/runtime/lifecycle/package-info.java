/// How a server stops: orderly shutdown, failed starts, fatal errors, and exit codes.
@NullMarked
package io.quorate.runtime.lifecycle;

import org.jspecify.annotations.NullMarked;
