package io.quorate.benchmark;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// What the numbers of a run depend on besides the servers.
///
/// @param loadBefore how many processors were at work in the second before; negative where unknown
/// @param fileSystem of the servers' data: what a flush costs depends on it
/// @param pace how long and how often the run measured, as its options; empty where unknown
/// @param versions of the candidates, as they call them themselves
record Circumstances(
        String system,
        int processors,
        double loadBefore,
        String java,
        String fileSystem,
        List<String> jvmOptions,
        String pace,
        Map<String, String> versions) {
    /// Above this share of the processors, others were at work.
    private static final double QUIET = 0.25;

    static Circumstances now(Path data, List<String> jvmOptions, String pace) throws IOException {
        var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        // The first look begins what the second one measures.
        double _ = system.getCpuLoad();
        LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
        return new Circumstances(
                system.getName() + " " + system.getVersion() + " " + system.getArch(),
                system.getAvailableProcessors(),
                system.getCpuLoad() * system.getAvailableProcessors(),
                System.getProperty("java.vm.name") + " " + Runtime.version(),
                Files.getFileStore(data).type(),
                List.copyOf(jvmOptions),
                pace,
                Map.of());
    }

    Circumstances withVersions(Map<String, String> found) {
        return new Circumstances(system, processors, loadBefore, java, fileSystem, jvmOptions, pace, found);
    }

    boolean noisy() {
        return loadBefore > QUIET * processors;
    }

    boolean flushesAreFree() {
        return fileSystem.equals("tmpfs") || fileSystem.equals("ramfs");
    }

    String text() {
        var text = new StringBuilder();
        versions.forEach((candidate, version) ->
                text.append(version.isEmpty() ? "" : Summary.shown(candidate) + ": " + version + "\n"));
        text.append(system)
                .append(", ")
                .append(processors)
                .append(" processors, ")
                .append(java)
                .append('\n');
        text.append("data on ").append(fileSystem).append("; JVM options besides those of the start scripts: ");
        text.append(jvmOptions.isEmpty() ? "none" : String.join(" ", jvmOptions))
                .append('\n');
        text.append(pace.isEmpty() ? "" : "measured with " + pace + "\n");
        if (noisy()) {
            text.append(String.format(
                    "Other programs were busy when this run began (load %.1f): do not quote its numbers.%n",
                    loadBefore));
        }
        if (flushesAreFree()) {
            text.append("Flushes cost nothing on ").append(fileSystem).append(": writes look better than on a disk.\n");
        }
        return text.toString();
    }

    /// What {@link #json()} has written.
    static Circumstances of(JsonNode json) {
        var options = new ArrayList<String>();
        json.path("jvmOptions").forEach(option -> options.add(option.asText()));
        var versions = new LinkedHashMap<String, String>();
        json.path("versions")
                .properties()
                .forEach(field -> versions.put(field.getKey(), field.getValue().asText()));
        return new Circumstances(
                json.path("system").asText(),
                json.path("processors").asInt(),
                json.path("loadBefore").asDouble(),
                json.path("java").asText(),
                json.path("fileSystem").asText(),
                List.copyOf(options),
                json.path("pace").asText(),
                versions);
    }

    Map<String, Object> json() {
        var json = new LinkedHashMap<String, Object>();
        json.put("system", system);
        json.put("processors", processors);
        json.put("loadBefore", loadBefore);
        json.put("java", java);
        json.put("fileSystem", fileSystem);
        json.put("jvmOptions", jvmOptions);
        json.put("pace", pace);
        json.put("versions", versions);
        return json;
    }
}
