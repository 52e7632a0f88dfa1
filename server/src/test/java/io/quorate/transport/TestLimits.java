package io.quorate.transport;

import io.quorate.runtime.clients.ClientPorts;
import io.quorate.runtime.configuration.TestConfigs;
import io.quorate.transport.clients.TransportSettings;

/// The limits of a client port, from lines of a zoo.cfg.
public final class TestLimits {
    private TestLimits() {}

    public static TransportSettings of(String... lines) {
        return ClientPorts.transportSettings(TestConfigs.standalone(lines));
    }

    /// With memory limits that do not depend on the heap.
    public static TransportSettings of(TransportSettings.Memory memory, String... lines) {
        TransportSettings usual = of(lines);
        return new TransportSettings(usual.connections(), usual.requests(), memory, usual.connectionThrottle(), -1, 0);
    }

    /// No key sets the number of requests in flight of one connection.
    public static TransportSettings perConnection(int outstanding) {
        TransportSettings usual = of();
        var requests = new TransportSettings.Requests(
                0xfffff, outstanding, 1000, 0, 0, usual.requests().large());
        return new TransportSettings(usual.connections(), requests, usual.memory(), usual.connectionThrottle(), -1, 0);
    }
}
