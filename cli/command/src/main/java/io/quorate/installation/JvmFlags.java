package io.quorate.installation;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The JVM flags of a server from `java.env` and `zookeeper-env.sh` beside its zoo.cfg. The files are read, not
/// run, so flags that they compute are missing.
///
/// @param sources the existing files
/// @param words the flags, in order
public record JvmFlags(List<Path> sources, List<String> words) {
    private static final Pattern ASSIGNMENT = Pattern.compile(
            "^\\s*(?:export\\s+)?(JVMFLAGS|SERVER_JVMFLAGS|ZK_SERVER_HEAP)=(\"[^\"]*\"|'[^']*'|\\S*)",
            Pattern.MULTILINE);
    private static final String SHARE = "-XX:MaxRAMPercentage=";
    private static final Pattern SIZE = Pattern.compile("(?:-Xmx|-XX:MaxHeapSize=)(\\d{1,15})([kKmMgGtT]?)");

    public JvmFlags {
        sources = List.copyOf(sources);
        words = List.copyOf(words);
    }

    /// The readable files, in the order in which the scripts read them.
    public static List<Path> filesBeside(Path zooCfg) {
        return Stream.of("zookeeper-env.sh", "java.env")
                .map(zooCfg::resolveSibling)
                .filter(Files::isReadable)
                .toList();
    }

    static JvmFlags beside(Path zooCfg) throws IOException {
        List<Path> sources = filesBeside(zooCfg);
        StringBuilder text = new StringBuilder();
        for (Path file : sources) {
            text.append(Files.readString(file, StandardCharsets.ISO_8859_1)).append("\n\n");
        }
        List<String> words = new ArrayList<>();
        // Join continued lines.
        read(text.toString().replace("\\\n", " "), words);
        return new JvmFlags(sources, words);
    }

    /// The flags that the scripts take from these environment variables.
    public static JvmFlags of(Map<String, String> environment) {
        List<String> words = new ArrayList<>();
        for (String name : List.of("ZK_SERVER_HEAP", "SERVER_JVMFLAGS", "JVMFLAGS")) {
            if (!environment.getOrDefault(name, "").isEmpty()) {
                read(name + "='" + environment.get(name) + "'", words);
            }
        }
        return new JvmFlags(List.of(), words);
    }

    private static void read(String text, List<String> words) {
        Matcher matcher = ASSIGNMENT.matcher(text);
        String heap = "";
        while (matcher.find()) {
            String value = matcher.group(2);
            if (value.startsWith("\"") || value.startsWith("'")) {
                value = value.substring(1, value.length() - 1);
            }
            if (matcher.group(1).equals("ZK_SERVER_HEAP")) {
                // The last assignment counts, as in the shell.
                heap = value;
                continue;
            }
            for (String word : value.strip().split("\\s+", -1)) {
                if (word.startsWith("-")) {
                    words.add(word);
                }
            }
        }
        if (!heap.isEmpty()) {
            // Flags come later on the command line, and take precedence.
            words.addFirst(heap.endsWith("%") ? SHARE + heap.replace("%", "") : "-Xmx" + heap + "m");
        }
    }

    /// The system properties (`-D`).
    public Properties properties() {
        Properties properties = new Properties();
        for (String word : words) {
            int equals = word.indexOf('=');
            if (word.startsWith("-D") && equals > 0) {
                properties.setProperty(word.substring(2, equals), word.substring(equals + 1));
            }
        }
        return properties;
    }

    /// The maximum heap size in bytes, if the flags set one.
    public OptionalLong heapBytes() {
        OptionalLong heap = OptionalLong.empty();
        // The JVM ignores a percentage if there is a size.
        boolean hasSize = words.stream().anyMatch(SIZE.asMatchPredicate());
        for (String word : words) {
            if (!hasSize && word.matches(SHARE + "\\d{1,3}(\\.\\d+)?")) {
                double share = Double.parseDouble(word.substring(SHARE.length())) / 100;
                heap = OptionalLong.of((long) (share * machineBytes()));
            }
            Matcher matcher = SIZE.matcher(word);
            if (matcher.matches()) {
                String unit = matcher.group(2).toLowerCase(Locale.ROOT);
                int shift = 10 * List.of("", "k", "m", "g", "t").indexOf(unit);
                heap = OptionalLong.of(Long.parseLong(matcher.group(1)) << shift);
            }
        }
        return heap;
    }

    /// The memory of the machine, or of the container.
    public static long machineBytes() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    }

    public String where() {
        return sources.isEmpty() ? "the JVM's options" : sources.getLast().toString();
    }
}
