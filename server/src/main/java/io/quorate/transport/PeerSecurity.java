package io.quorate.transport;

import io.quorate.transport.sasl.PeerAuthentication;
import io.quorate.transport.tls.Encryption;

/// The TLS and SASL settings for connections between the servers of an ensemble.
public record PeerSecurity(Encryption encryption, PeerAuthentication sasl) {
    public static final PeerSecurity NONE = new PeerSecurity(Encryption.NONE, PeerAuthentication.NONE);
}
