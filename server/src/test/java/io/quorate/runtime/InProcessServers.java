package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Eventually;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.configuration.TestConfigs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;

/// The servers that one test starts in its own JVM. Closing them asserts that none had a fatal error.
public final class InProcessServers implements AutoCloseable {
    /// Comes before the settings of a test, which may override it.
    static final String DEFAULTS = "clientPort=0\nadmin.serverPort=0\npreAllocSize=64\n";

    /// A busy machine cuts no graceful stop short, and a changed file is noticed at once.
    private static final ServerTiming TIMING =
            new ServerTiming(Eventually.TIMEOUT, Eventually.TIMEOUT, Eventually.TIMEOUT, Duration.ofMillis(100));

    /// The system properties that the servers see.
    final Properties system = new Properties();

    private final List<Server> servers = new ArrayList<>();
    private final List<Integer> exitCodes = new CopyOnWriteArrayList<>();

    /// @param directory holds the zoo.cfg and the data
    Server start(Path directory, String settings) throws IOException, InvalidConfigException {
        Server server = Server.start(TestConfigs.read(directory, DEFAULTS + settings, system), TIMING, exitCodes::add);
        servers.add(server);
        return server;
    }

    public Server startServing(Path directory, String settings) throws IOException, InvalidConfigException {
        Server server = start(directory, settings);
        Eventually.holds("the server serves", () -> server.status().serving());
        return server;
    }

    @Override
    public void close() {
        servers.forEach(Server::close);
        assertThat(exitCodes).as("fatal errors").isEmpty();
    }
}
