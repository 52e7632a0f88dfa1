/// TLS: the certificates that this server presents and trusts, and the setup of encrypted connections.
@NullMarked
package io.quorate.transport.tls;

import org.jspecify.annotations.NullMarked;
