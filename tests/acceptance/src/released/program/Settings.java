package program;

import io.quorate.runtime.configuration.ConfigReader;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeSet;

/// Prints what comes of settings in `zoo.cfg`: `Settings FILE`. Each paragraph of the file is read with the lines of a
/// small ensemble; behind it come, indented, the values that differ from those without it. So the output may be the
/// next input.
///
/// Values are found wherever they are in the configuration, whose parts may be moved and renamed.
public final class Settings {
    private static final String ENSEMBLE = """
            dataDir=data
            clientPort=2181
            initLimit=12
            syncLimit=6
            server.1=127.0.0.1:2888:3888
            server.2=127.0.0.2:2888:3888
            server.3=127.0.0.3:2888:3888:observer
            """;

    private static final String DIRECTORY = Path.of("").toAbsolutePath().toString();

    private Settings() {}

    public static void main(String[] arguments) throws Exception {
        String file = Files.readString(Path.of(arguments[0]));
        Files.createDirectories(Path.of("data"));
        Files.writeString(Path.of("data/myid"), "1\n");
        List<String> usual = values("");
        List<String> printed = new ArrayList<>();
        for (String paragraph : file.strip().split("\n\n")) {
            StringBuilder settings = new StringBuilder();
            paragraph.lines().filter(line -> !line.startsWith(" ")).forEach(line -> settings.append(line).append('\n'));
            List<String> values = values(settings.toString());
            usual.forEach(values::remove);
            if (values.isEmpty()) {
                throw new IllegalStateException("nothing comes of " + settings);
            }
            // One value may be used in several places.
            printed.add(settings + "    " + String.join(", ", new TreeSet<>(values)) + "\n");
        }
        System.out.print(String.join("\n", printed));
    }

    private static List<String> values(String settings) throws Exception {
        Path file = Path.of("settings.cfg");
        Files.writeString(file, ENSEMBLE + settings);
        try {
            List<String> values = new ArrayList<>();
            collect(ConfigReader.read(List.of(file.toString()), new Properties()), values);
            // Sentences are warnings, which may change.
            values.removeIf(value -> value.endsWith("."));
            return values;
        } finally {
            Files.delete(file);
        }
    }

    private static void collect(Object value, List<String> values)
            throws IOException, IllegalAccessException, InvocationTargetException {
        if (value instanceof Record record) {
            for (RecordComponent component : record.getClass().getRecordComponents()) {
                component.getAccessor().setAccessible(true);
                collect(component.getAccessor().invoke(record), values);
            }
        } else if (value instanceof Collection<?> collection) {
            List<String> elements = new ArrayList<>();
            for (Object element : collection) {
                collect(element, elements);
            }
            values.addAll(elements.stream().sorted().toList());
        } else if (value instanceof Map<?, ?> map) {
            collect(map.keySet(), values);
            collect(map.values(), values);
        } else if (value instanceof Enum<?> constant) {
            // Its name is nobody's business.
            values.add("#" + constant.ordinal());
        } else if (value instanceof Duration duration) {
            values.add(Long.toString(duration.toMillis()));
        } else if (value != null) {
            String text = value.toString();
            values.add(text.replace(DIRECTORY + "/", "").replaceAll("@[0-9a-f]+$", ""));
        }
    }
}
