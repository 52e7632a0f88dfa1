package io.quorate.test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The options of an ensemble. They are checked when it starts.
public final class ZkBuilder {
    private final List<String> options = new ArrayList<>();

    ZkBuilder() {}

    /// 1 to 7; the default is 1.
    public ZkBuilder servers(int servers) {
        return add("--servers", servers);
    }

    /// Repeats the random faults of an ensemble with this {@link Zk#seed}.
    public ZkBuilder seed(long seed) {
        return add("--seed", seed);
    }

    /// A key of `zoo.cfg` for all servers. Keys that name ports, directories or servers have no effect, except that
    /// `secureClientPort` gives each server a free port for TLS.
    public ZkBuilder set(String key, Object value) {
        return add("--set", key + "=" + value);
    }

    /// The keys of a `zoo.cfg` file that are not {@linkplain #set set} otherwise.
    public ZkBuilder config(Path file) {
        return add("--config", file);
    }

    /// The client port of each server, instead of free ones; 0 for a free one.
    public ZkBuilder ports(int... ports) {
        Arrays.stream(ports).forEach(port -> add("--port", port));
        return this;
    }

    /// The `dataDir` of each server, instead of memory. It may hold data of ZooKeeper, and is not deleted.
    public ZkBuilder directories(Path... directories) {
        Arrays.stream(directories).forEach(directory -> add("--data", directory));
        return this;
    }

    /// The servers get their ports, but stay down until {@link Zk#restart()}.
    public ZkBuilder stopped() {
        options.add("--stopped");
        return this;
    }

    ZkBuilder add(String option, Object value) {
        options.add(option + "=" + value);
        return this;
    }

    /// The servers serve when this returns.
    ///
    /// @throws IllegalArgumentException if an option or setting is invalid
    /// @throws IllegalStateException if a port, directory or key store cannot be used, or no Java is found
    public Zk start() {
        Path java = ServerJava.find();
        return java == null ? ServerClasses.start(options) : ServerProcess.start(java, options);
    }
}
