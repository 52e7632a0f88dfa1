/// The port on which servers exchange election notifications.
@NullMarked
package io.quorate.transport.election;

import org.jspecify.annotations.NullMarked;
