package io.quorate.runtime.clients;

import io.quorate.model.ServerId;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Moves the client ports when a reconfiguration changes this server's client addresses.
public final class ClientPortBinding {
    private static final Logger LOG = LoggerFactory.getLogger(ClientPortBinding.class);

    private final ServerId self;
    private final MovingPort usual;
    private final @Nullable MovingPort secure;
    private String refused = "";

    /// @param secure the TLS port; null if this server has no key store
    ClientPortBinding(ServerId self, MovingPort usual, @Nullable MovingPort secure) {
        this.self = self;
        this.usual = usual;
        this.secure = secure;
    }

    /// @param over whether the server is shutting down
    public void configured(EnsembleConfig config, BooleanSupplier over) {
        Member own = config.member(self);
        if (own == null || !own.hasClientAddress()) {
            // The configuration has no client address for this server, so the ports stay unchanged.
            return;
        }
        usual.want(own.clientAddress(), over);
        String address = own.secureClientAddress();
        if (secure != null) {
            secure.want(address, over);
        } else if (address != null && !address.equals(refused)) {
            refused = address;
            LOG.error(
                    "Cannot listen on the new TLS client address {}: this server has no certificate. Set"
                            + " ssl.keyStore.location in its zoo.cfg and restart it.",
                    address);
        }
    }
}
