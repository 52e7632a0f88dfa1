package io.quorate.runtime.monitoring;

import io.quorate.replica.Event;
import io.quorate.runtime.configuration.ConfigReload;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.configuration.SettingsInEffect;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The configuration in force: that of the last reload, with the values that were set through JMX since. Thread-safe.
final class LiveConfig {
    private static final Logger LOG = LoggerFactory.getLogger(LiveConfig.class);

    private final Consumer<Event> replica;
    private volatile ServerConfig config;
    private volatile SortedMap<String, String> changed = Collections.emptySortedMap();
    private volatile Runnable applyClientLimits = () -> {};

    LiveConfig(ServerConfig config, Consumer<Event> replica) {
        this.config = config;
        this.replica = replica;
    }

    ServerConfig get() {
        return config;
    }

    /// The settings that `conf` adds to ZooKeeper's.
    SortedMap<String, String> shown() {
        return ConfigReload.shown(config, changed);
    }

    void onLimitChange(Runnable action) {
        applyClientLimits = action;
    }

    synchronized void onReload(ConfigReload reload) {
        changed = reload.changed();
        config = reload.config();
    }

    /// @throws IllegalArgumentException if the value is invalid
    synchronized void set(String key, Number value) {
        ServerConfig next = new SettingsInEffect(config).with(key, value);
        String inEffect = new SettingsInEffect(next).get(key).toString();
        SortedMap<String, String> all = new TreeMap<>(changed);
        all.put(key, inEffect);
        changed = all;
        config = next;
        applyClientLimits.run();
        int maxMillis = next.timing().maxSessionTimeoutMillis();
        // As in ZooKeeper, the maximum has priority.
        int minMillis = Math.min(next.timing().minSessionTimeoutMillis(), maxMillis);
        replica.accept(new Event.SessionTimeoutsChanged(minMillis, maxMillis));
        LOG.info("Set {}={} through JMX, until the next reload or restart", key, inEffect);
    }
}
