package io.quorate.acceptance.systems;

import io.quorate.acceptance.harness.InteractiveProcess;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Command;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A driver with its system, which it writes to all the time. Their logs are in the test's directory.
final class RunningSystem {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int PORTS = 6;

    private final InteractiveProcess driver;

    /// Blocks until the system works.
    RunningSystem(Testbed testbed, RealSystem system, String connectString, String... options) throws IOException {
        Path directory = testbed.directory();
        // Solr's security manager allows this directory.
        Path temporary = Files.createDirectories(directory.resolve("tmp"));
        // The systems resolve no other names, and find this machine at a loopback address.
        String name = Command.of("uname", "-n").in(directory).run().succeeded();
        Path hosts = Files.writeString(temporary.resolve("hosts"), "127.0.0.1 localhost loopback.test " + name);
        var arguments = new ArrayList<>(List.of(options));
        arguments.addAll(List.of(
                "-Djdk.net.hosts.file=" + hosts,
                "-Djava.io.tmpdir=" + temporary,
                "-Duser.home=" + directory,
                "-Ddriver.zookeeper=" + connectString,
                "-Ddriver.solr=" + RealSystem.SOLR_SCRIPT,
                "-Ddriver.ports="
                        + Stream.generate(() -> "" + Ports.reserve())
                                .limit(PORTS)
                                .collect(Collectors.joining(",")),
                "io.quorate.systems.Driver",
                system.title));
        driver = testbed.closing(InteractiveProcess.with(system.java(arguments), directory));
        // Otherwise the driver would restart the processes that are killed before it.
        Command freeze = Command.of("kill", "-STOP", "" + driver.pid()).in(directory);
        AutoCloseable _ = testbed.closing(freeze::run);
        awaitProgress();
    }

    void awaitProgress() {
        long _ = ask("progress");
    }

    /// Runs a task of an operator, and reads back all acknowledged writes.
    void verify() {
        awaitProgress();
        long _ = ask("administer");
        long _ = ask("verify");
    }

    /// The longest write since the previous call, with its retries.
    long takeStallMillis() {
        return ask("stall");
    }

    /// How many of the system's processes have exited, and were restarted.
    long exits() {
        return ask("exits");
    }

    void stopEmbeddedServer() {
        long _ = ask("stop-embedded");
    }

    private long ask(String command) {
        driver.send(command);
        return Long.parseLong(driver.next(TIMEOUT).orElseThrow());
    }
}
