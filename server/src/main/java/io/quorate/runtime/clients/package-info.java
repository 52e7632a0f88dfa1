/// Opens the client ports, moves them after a reconfiguration, and runs the SASL exchanges with clients.
@NullMarked
package io.quorate.runtime.clients;

import org.jspecify.annotations.NullMarked;
