package io.quorate.admin.jmx;

import java.lang.management.ManagementFactory;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import javax.management.MBeanServer;
import javax.management.MBeanServerBuilder;
import javax.management.MBeanServerDelegate;

/// Reports the first use of JMX, so that a server need not start JMX itself, which loads 350 classes. The start scripts
/// name this class in `javax.management.builder.initial`; the JVM then calls it to create its MBean server.
public final class OnDemandBeanServer extends MBeanServerBuilder {
    private static final Set<Consumer<MBeanServer>> LISTENERS = new CopyOnWriteArraySet<>();
    private static volatile boolean created;

    @Override
    public MBeanServer newMBeanServer(String defaultDomain, MBeanServer outer, MBeanServerDelegate delegate) {
        MBeanServer server = super.newMBeanServer(defaultDomain, outer, delegate);
        created = true;
        // `getPlatformMBeanServer` is synchronized. Other callers create MBean servers of their own.
        if (Thread.holdsLock(ManagementFactory.class)) {
            LISTENERS.forEach(listener -> listener.accept(server));
        }
        return server;
    }

    /// @param listener gets the platform MBean server when it is created, before its first user does
    static void addListener(Consumer<MBeanServer> listener) {
        LISTENERS.add(listener);
    }

    static void removeListener(Consumer<MBeanServer> listener) {
        LISTENERS.remove(listener);
    }

    /// Whether this JVM has not used JMX yet, and will report the first use.
    static boolean isPending() {
        return !created
                && OnDemandBeanServer.class.getName().equals(System.getProperty("javax.management.builder.initial"))
                && !isToolAttached();
    }

    /// A tool may load an agent whose class loader cannot find this class, and which then could not start JMX.
    private static boolean isToolAttached() {
        ThreadGroup system = Thread.currentThread().getThreadGroup();
        while (system.getParent() != null) {
            system = system.getParent();
        }
        Thread[] threads = new Thread[system.activeCount() + 1];
        int count = system.enumerate(threads, false);
        for (int i = 0; i < count; i++) {
            if (threads[i].getName().equals("Attach Listener")) {
                return true;
            }
        }
        return false;
    }
}
