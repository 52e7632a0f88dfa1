package io.quorate.acceptance.harness;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooKeeper;

/// A private copy of ZooKeeper's classes for one embedded server at a time. ZooKeeper keeps settings and metrics in
/// static fields, so a copy is reused only by a later server with the same settings.
final class ZooKeeperLoader extends URLClassLoader {
    private static final String LAUNCHER = ZooKeeperLoader.class.getPackageName() + ".ZooKeeperLauncher";

    /// Lines of `zoo.cfg` that reach no static field.
    private static final Pattern PER_INSTANCE = Pattern.compile("(server\\.\\d+|(group|weight)\\.\\d+|data(Log)?Dir"
            + "|(secureC|c)lientPort(Address)?|admin\\.(serverPort|enableServer)|dynamicConfigFile|peerType|tickTime"
            + "|(init|sync)Limit|(min|max)SessionTimeout|maxClientCnxns|localSessions\\w+|observerMasterPort)=.*");

    private static final Map<Settings, Deque<ZooKeeperLoader>> IDLE = new ConcurrentHashMap<>();

    static {
        registerAsParallelCapable();
    }

    private record Settings(List<String> lines, Map<String, String> properties) {}

    private ZooKeeperLoader() {
        super(
                Stream.of(ZooKeeper.class, Record.class, ZooKeeperLoader.class)
                        .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                        .toArray(URL[]::new),
                ZooKeeperLoader.class.getClassLoader());
        clearAssertionStatus();
    }

    /// Returns when the server has started.
    ///
    /// @param exit is called instead of `System.exit`
    static AutoCloseable start(Path config, Map<String, String> properties, IntConsumer exit)
            throws IOException, ReflectiveOperationException {
        List<String> lines = Files.readAllLines(config).stream()
                .filter(PER_INSTANCE.asMatchPredicate().negate())
                .sorted()
                .toList();
        Deque<ZooKeeperLoader> idle =
                IDLE.computeIfAbsent(new Settings(lines, properties), _ -> new ConcurrentLinkedDeque<>());
        ZooKeeperLoader reused = idle.poll();
        ZooKeeperLoader loader = reused != null ? reused : new ZooKeeperLoader();
        Thread.currentThread().setContextClassLoader(loader);
        try {
            var server = (AutoCloseable) loader.loadClass(LAUNCHER)
                    .getConstructor(Path.class, IntConsumer.class)
                    .newInstance(config, exit);
            return () -> {
                server.close();
                idle.push(loader);
            };
        } catch (InvocationTargetException e) {
            throw new IOException("ZooKeeper did not start: " + e.getCause(), e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("org.apache.zookeeper.")
                && !name.startsWith("org.apache.jute.")
                && !name.startsWith(LAUNCHER)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }
}
