package io.quorate.acceptance.baddays;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.network.Network;
import io.quorate.acceptance.secure.Kdc;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// An ensemble with its own network: all that a {@link Weakness} or an {@link Event} acts on.
final class Site implements AutoCloseable {
    final Ensemble ensemble;
    final Network network;
    final Pauses pauses = new Pauses();
    private final Path directory;
    private @Nullable Kdc kdc;

    Site(Ensemble ensemble) throws IOException {
        this.ensemble = ensemble;
        directory = ensemble.member(1).directory().resolve("..").normalize();
        network = new Network(directory);
    }

    Kdc startKdc() throws Exception {
        kdc = network.onRouter(() -> Kdc.start(directory.resolve("kdc"), Network.KDC));
        return kdc;
    }

    /// Also deletes the files, which would add up to gigabytes.
    @Override
    public void close() {
        pauses.close();
        ensemble.close();
        if (kdc != null) {
            kdc.close();
        }
        network.close();
        Testbed.remove(directory);
    }
}
