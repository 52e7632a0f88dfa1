package io.quorate.backport;

import java.io.File;
import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Turns a module's classes into the content of a multi-release jar. A class of a listed package gets a version for
/// Java 11, which its original overrides from 21 on. Records and sealed types get one for Java 17, too. The root has
/// what Java 17 uses, for programs that shade the jar.
public final class Backport {
    private Backport() {}

    /// @param arguments the file that lists the packages, the folder of classes, the folder to write
    public static void main(String[] arguments) throws IOException {
        List<Path> jars = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .filter(Files::isRegularFile)
                .toList();
        SortedSet<String> errors =
                run(Files.readAllLines(Path.of(arguments[0])), Path.of(arguments[1]), jars, Path.of(arguments[2]));
        if (!errors.isEmpty()) {
            // The scripts show only lines with Maven's prefix.
            errors.forEach(error -> System.out.println("[ERROR] " + error));
            System.out.println("[ERROR] The packages in " + arguments[0]
                    + " must run on Java 11. Use only its library, and the packages in such lists.");
            System.exit(1);
        }
    }

    /// Returns what would fail on Java 11. Writes `output` only if there is nothing.
    static SortedSet<String> run(List<String> packages, Path classes, List<Path> jars, Path output) throws IOException {
        Map<String, byte[]> content = new TreeMap<>();
        Map<String, ClassModel> listed = new TreeMap<>();
        for (String name : files(classes)) {
            byte[] bytes = Files.readAllBytes(classes.resolve(name));
            if (name.endsWith(".class")
                    && packages.contains(name.replaceFirst("/[^/]*$", "").replace('/', '.'))) {
                listed.put(name, ClassFile.of().parse(bytes));
                content.put("META-INF/versions/21/" + name, bytes);
            }
            content.put(name, bytes);
        }
        SortedSet<String> errors = new TreeSet<>();
        try (var library = new Java11Library(listed.values(), jars)) {
            // A shared constant pool would keep the references that were replaced.
            ClassFile writer = ClassFile.of(
                    ClassFile.ConstantPoolSharingOption.NEW_POOL, ClassFile.ClassHierarchyResolverOption.of(library));
            listed.forEach((name, original) -> {
                byte[] derived = writer.transformClass(original, new Downgrade(original, ClassFile.JAVA_11_VERSION));
                errors.addAll(library.check(writer.parse(derived)));
                content.put("META-INF/versions/11/" + name, derived);
                content.put(name, derived);
                if (original.findAttribute(Attributes.record()).isPresent()
                        || original.findAttribute(Attributes.permittedSubclasses())
                                .isPresent()) {
                    byte[] forJava17 =
                            writer.transformClass(original, new Downgrade(original, ClassFile.JAVA_17_VERSION));
                    content.put("META-INF/versions/17/" + name, forJava17);
                    content.put(name, forJava17);
                }
            });
        }
        if (errors.isEmpty()) {
            update(Files.createDirectories(output), content);
        }
        return errors;
    }

    /// Leaves unchanged files alone, or Maven would pack the jar and compile its dependents in every build.
    private static void update(Path folder, Map<String, byte[]> content) throws IOException {
        for (String name : files(folder)) {
            if (!content.containsKey(name)) {
                Files.delete(folder.resolve(name));
            }
        }
        for (Map.Entry<String, byte[]> entry : content.entrySet()) {
            Path file = folder.resolve(entry.getKey());
            if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), entry.getValue())) {
                Files.createDirectories(file.getParent());
                Files.write(file, entry.getValue());
            }
        }
    }

    private static List<String> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> folder.relativize(file).toString().replace(File.separatorChar, '/'))
                    .toList();
        }
    }
}
