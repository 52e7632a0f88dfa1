package io.quorate.benchmark;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.management.OperatingSystemMXBean;
import io.quorate.benchmark.ensemble.ServerUnderTest;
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

/// The machine and the options of a run. The names of the components are field names in result files.
///
/// @param hardware the model of the processor and the size of the memory; empty if unknown
/// @param loadBefore the number of busy processors in the second before the run; negative if unknown
/// @param fileSystem the file system of the servers' data, which determines the cost of a flush
/// @param pace the options for the number and length of measurements; empty if unknown
/// @param versions the version that each server reports, by its name
record RunConditions(
        String system,
        int processors,
        String hardware,
        double loadBefore,
        String java,
        String fileSystem,
        List<String> jvmOptions,
        String pace,
        Map<String, String> versions) {
    /// Above this share of busy processors, the machine counts as noisy.
    private static final double QUIET = 0.25;

    static RunConditions now(Path data, List<String> jvmOptions, String pace) throws IOException {
        var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        // The first call starts the interval that the second call measures.
        double _ = system.getCpuLoad();
        LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
        return new RunConditions(
                system.getName() + " " + system.getVersion() + " " + system.getArch(),
                system.getAvailableProcessors(),
                processorModel() + Math.round(system.getTotalMemorySize() / 1e9) + " GB of memory",
                system.getCpuLoad() * system.getAvailableProcessors(),
                System.getProperty("java.vm.name") + " " + Runtime.version(),
                Files.getFileStore(data).type(),
                List.copyOf(jvmOptions),
                pace,
                Map.of());
    }

    /// With a comma after it. Empty unless Linux names the model.
    private static String processorModel() throws IOException {
        Path file = Path.of("/proc/cpuinfo");
        return (Files.isReadable(file) ? Files.readAllLines(file) : List.<String>of())
                .stream()
                        .filter(line -> line.startsWith("model name"))
                        .map(line -> line.substring(line.indexOf(':') + 1).strip() + ", ")
                        .findFirst()
                        .orElse("");
    }

    RunConditions withVersions(Map<String, String> found) {
        return new RunConditions(system, processors, hardware, loadBefore, java, fileSystem, jvmOptions, pace, found);
    }

    boolean noisy() {
        return loadBefore > QUIET * processors;
    }

    boolean flushesAreFree() {
        return fileSystem.equals("tmpfs") || fileSystem.equals("ramfs");
    }

    String text() {
        var text = new StringBuilder();
        versions.forEach((candidate, version) -> text.append(
                version.isEmpty() || candidate.equals(ServerUnderTest.Floor.NAME)
                        ? ""
                        : Summary.displayName(candidate) + ": " + version + "\n"));
        text.append(system)
                .append(", ")
                .append(processors)
                .append(" processors, ")
                .append(java)
                .append('\n');
        text.append(hardware.isEmpty() ? "" : hardware + "\n");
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

    /// Reads this record from a result file. A missing field is read as empty or zero.
    static RunConditions of(JsonNode json) {
        var options = new ArrayList<String>();
        json.path("jvmOptions").forEach(option -> options.add(option.asText()));
        var versions = new LinkedHashMap<String, String>();
        json.path("versions")
                .properties()
                .forEach(field -> versions.put(field.getKey(), field.getValue().asText()));
        return new RunConditions(
                json.path("system").asText(),
                json.path("processors").asInt(),
                json.path("hardware").asText(),
                json.path("loadBefore").asDouble(),
                json.path("java").asText(),
                json.path("fileSystem").asText(),
                List.copyOf(options),
                json.path("pace").asText(),
                versions);
    }
}
