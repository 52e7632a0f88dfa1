package io.quorate.container;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// What `zkServer.sh` gets in addition to the container's variables.
final class Launch {
    private final Map<String, String> exports = new LinkedHashMap<>();
    private final List<String> options = new ArrayList<>();

    /// An empty value unsets the variable.
    void export(String name, String value) {
        exports.put(name, value);
    }

    /// Adds JVM options, separated by blanks. Those of `SERVER_JVMFLAGS` and `JVMFLAGS` win over them.
    void addOptions(String text) {
        if (!text.isBlank()) {
            options.add(text.strip());
        }
    }

    void logFrom(String level) {
        if (!level.isEmpty()) {
            addOptions("-Dzookeeper.console.threshold=" + level);
        }
    }

    /// ZooKeeper's HTTP port is on all addresses. As a system property, this gives way to a key in `zoo.cfg`.
    void openHttpPort() {
        addOptions("-Dzookeeper.admin.serverAddress=0.0.0.0");
    }

    /// The image disables JMX with a value of its own, so that `JMXPORT` can enable it unless the user has disabled it.
    void allowJmx(Variables variables) {
        if (variables.direct("JMXDISABLE").equals("by-default")
                && !variables.direct("JMXPORT").isEmpty()) {
            export("JMXDISABLE", "false");
        }
    }

    /// No value has a line break.
    Map<String, String> environment(Variables variables) {
        Map<String, String> environment = new LinkedHashMap<>(exports);
        if (!options.isEmpty()) {
            String all = String.join(" ", options) + " " + variables.direct("SERVER_JVMFLAGS");
            environment.put("SERVER_JVMFLAGS", all.strip());
        }
        environment.replaceAll((name, value) -> value.replaceAll("\\s*[\r\n]\\s*", " "));
        return environment;
    }
}
