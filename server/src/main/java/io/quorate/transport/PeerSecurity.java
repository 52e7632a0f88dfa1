package io.quorate.transport;

import io.quorate.transport.sasl.PeerProof;
import io.quorate.transport.tls.Encryption;

/// The TLS and SASL settings for connections between the servers of an ensemble.
public record PeerSecurity(Encryption encryption, PeerProof proof) {
    public static final PeerSecurity NONE = new PeerSecurity(Encryption.NONE, PeerProof.NONE);

    public static PeerSecurity of(Encryption encryption) {
        return new PeerSecurity(encryption, PeerProof.NONE);
    }
}
