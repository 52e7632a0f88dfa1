package io.quorate.benchmark.survey;

import io.quorate.benchmark.ensemble.ServerUnderTest;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One of the two products: its server, its client library and its commands.
public sealed interface Product {
    String name();

    ServerUnderTest server(List<String> settings);

    /// @param home an unpacked distribution
    record Quorate(Path home) implements Product {
        @Override
        public String name() {
            return "Quorate";
        }

        @Override
        public ServerUnderTest server(List<String> settings) {
            return new ServerUnderTest.Quorate(name(), home, settings);
        }
    }

    /// Its client library is Curator.
    ///
    /// @param libraries the directory of its jars
    /// @param scripts the directory of its scripts, which are in no Maven artifact
    record ZooKeeper(Path libraries, @Nullable Path scripts) implements Product {
        @Override
        public String name() {
            return "ZooKeeper";
        }

        @Override
        public ServerUnderTest server(List<String> settings) {
            return new ServerUnderTest.Apache(name(), libraries, settings);
        }
    }
}
