package io.quorate.benchmark.recipes;

import java.util.List;

/// The client libraries that are compared.
public enum Library {
    /// The recipes of `quorate-client`.
    QUORATE,
    /// `InterProcessMutex`, and `ServiceDiscovery` with a `ServiceCache`.
    CURATOR;

    /// Each client knows only one of the servers. Otherwise the libraries would choose at random, and the number of
    /// clients at the leader would differ from run to run.
    RecipeClient.Connector connector(List<String> servers) {
        return number -> {
            String server = servers.get(number % servers.size());
            return switch (this) {
                case QUORATE -> QuorateClient.connect(server);
                case CURATOR -> CuratorClient.connect(server);
            };
        };
    }
}
