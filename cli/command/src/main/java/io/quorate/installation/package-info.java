/// One server as it is set up on its machine, Quorate's or Apache's: configuration, JVM options, process and admin
/// port.
///
/// Promises that looking changes nothing, and takes no lock.
@NullMarked
package io.quorate.installation;

import org.jspecify.annotations.NullMarked;
