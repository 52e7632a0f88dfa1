package io.quorate.benchmark;

import static java.util.Objects.requireNonNullElse;

import com.sun.management.OperatingSystemMXBean;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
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

    // The files of older versions lack some fields.
    RunConditions {
        hardware = requireNonNullElse(hardware, "");
        jvmOptions = requireNonNullElse(jvmOptions, List.of());
        pace = requireNonNullElse(pace, "");
        versions = requireNonNullElse(versions, Map.of());
    }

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

    String text() {
        var text = new StringBuilder();
        versions.forEach((candidate, version) -> text.append(
                version.isEmpty() || candidate.equals(ServerUnderTest.Floor.NAME)
                        ? ""
                        : Summary.displayName(candidate) + ": " + version + "\n"));
        text.append(system + ", " + processors + " processors, " + java + "\n");
        text.append(hardware.isEmpty() ? "" : hardware + "\n");
        String options = jvmOptions.isEmpty() ? "none" : String.join(" ", jvmOptions);
        text.append("data on " + fileSystem + "; JVM options besides those of the start scripts: " + options + "\n");
        text.append(pace.isEmpty() ? "" : "measured with " + pace + "\n");
        if (loadBefore > QUIET * processors) {
            text.append(String.format(
                    "Other programs were busy when this run began (load %.1f): do not quote its numbers.%n",
                    loadBefore));
        }
        if (fileSystem.equals("tmpfs") || fileSystem.equals("ramfs")) {
            text.append("Flushes cost nothing on ").append(fileSystem).append(": writes look better than on a disk.\n");
        }
        return text.toString();
    }
}
