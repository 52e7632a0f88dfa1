/// TLS, SASL and Kerberos, for clients, between servers and for the tools.
@NullMarked
package io.quorate.acceptance.secure;

import org.jspecify.annotations.NullMarked;
