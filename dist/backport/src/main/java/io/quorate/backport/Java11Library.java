package io.quorate.backport;

import static java.lang.constant.ConstantDescs.CD_Object;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// The classes that a module can use on Java 11: its listed ones, those of its jars that Java 11 can
/// load, and those that `javac --release 11` knows.
final class Java11Library implements ClassHierarchyResolver, Closeable {
    /// Called only after a check of `Runtime.version()`.
    private static final Set<String> GUARDED = Set.of("javax/security/auth/Subject.callAs");

    private static final Pattern TYPE_IN_DESCRIPTOR = Pattern.compile("L([^;]+);");

    private record Location(ZipFile archive, ZipEntry entry) {}

    private final List<ZipFile> archives = new ArrayList<>();
    private final Map<String, Location> locations = new HashMap<>();
    private final Map<String, Optional<ClassModel>> classes = new HashMap<>();

    Java11Library(Collection<ClassModel> listed, List<Path> jars) throws IOException {
        listed.forEach(type -> classes.put(type.thisClass().asInternalName(), Optional.of(type)));
        // Its entries are RELEASES/MODULE/CLASS.sig, with one digit of base 36 for each release.
        index(Path.of(System.getProperty("java.home"), "lib", "ct.sym"), "[^/B]*+B[^/]*/[^/]+/(.+)\\.sig");
        for (Path jar : jars) {
            index(jar, "(.+)\\.class");
            index(jar, "META-INF/versions/11/(.+)\\.class");
        }
    }

    private void index(Path file, String entryPattern) throws IOException {
        ZipFile archive = new ZipFile(file.toFile());
        archives.add(archive);
        var name = Pattern.compile(entryPattern).matcher("");
        archive.stream().forEach(entry -> {
            if (name.reset(entry.getName()).matches()) {
                locations.put(name.group(1), new Location(archive, entry));
            }
        });
    }

    /// Returns a sentence for each class, method and field that `type` uses and Java 11 lacks.
    List<String> check(ClassModel type) {
        // Unlike its original, it has the generated methods.
        classes.put(type.thisClass().asInternalName(), Optional.of(type));
        List<String> missing = new ArrayList<>();
        StringBuilder descriptors = new StringBuilder();
        type.fields().forEach(field -> descriptors.append(field.fieldType()));
        type.methods().forEach(method -> descriptors.append(method.methodType()));
        for (PoolEntry entry : type.constantPool()) {
            if (entry instanceof ClassEntry used) {
                descriptors.append(used.asSymbol().descriptorString());
            } else if (entry instanceof MemberRefEntry member) {
                String owner = member.owner().asInternalName();
                String name = owner + "." + member.name();
                if (find(owner).isPresent() && !has(owner, member) && !GUARDED.contains(name)) {
                    missing.add(name + parameters(member.type().stringValue()));
                }
            }
        }
        TYPE_IN_DESCRIPTOR
                .matcher(descriptors)
                .results()
                .map(match -> match.group(1))
                .filter(name -> find(name).isEmpty())
                .forEach(missing::add);
        return missing.stream()
                .map(name -> (type.thisClass().asInternalName() + " uses " + name).replace('/', '.')
                        + ", which is not available on Java 11." + advice(name))
                .toList();
    }

    private static String parameters(String descriptor) {
        return descriptor.startsWith("(")
                ? MethodTypeDesc.ofDescriptor(descriptor).displayDescriptor().replaceFirst("\\).*", ")")
                : "";
    }

    /// For classes that the compiler uses although the source does not name them.
    private static String advice(String name) {
        return switch (name) {
            case "java/lang/Record" -> " Where different records meet in an expression, declare its type.";
            case "java/lang/runtime/SwitchBootstraps" -> " Do not mix patterns with constants in this switch.";
            default -> "";
        };
    }

    private boolean has(String owner, MemberRefEntry member) {
        ClassModel type = find(owner.equals("java/lang/Record") ? "java/lang/Object" : owner)
                .orElse(null);
        if (type == null) {
            return false;
        }
        // Their native methods accept any descriptor.
        boolean isHandle = owner.equals("java/lang/invoke/VarHandle") || owner.equals("java/lang/invoke/MethodHandle");
        boolean declared = type.fields().stream()
                        .anyMatch(field -> field.fieldName().equals(member.name()))
                || type.methods().stream()
                        .filter(method -> method.methodName().equals(member.name()))
                        .anyMatch(method -> isHandle || method.methodType().equals(member.type()));
        if (declared || member.name().equalsString("<init>")) {
            return declared;
        }
        return Stream.concat(type.superclass().stream(), type.interfaces().stream())
                .anyMatch(parent -> has(parent.asInternalName(), member));
    }

    /// For stack maps. A missing class is left out of the hierarchy, as [#check] reports it.
    @Override
    public ClassHierarchyInfo getClassInfo(ClassDesc symbol) {
        String descriptor = symbol.descriptorString();
        Optional<ClassModel> type = find(descriptor.substring(1, descriptor.length() - 1));
        if (type.isPresent() && type.get().flags().has(AccessFlag.INTERFACE)) {
            return ClassHierarchyInfo.ofInterface();
        }
        return ClassHierarchyInfo.ofClass(type.flatMap(ClassModel::superclass)
                .filter(parent -> find(parent.asInternalName()).isPresent())
                .map(ClassEntry::asSymbol)
                .orElse(symbol.equals(CD_Object) ? null : CD_Object));
    }

    private Optional<ClassModel> find(String name) {
        return classes.computeIfAbsent(
                name, _ -> Optional.ofNullable(locations.get(name)).flatMap(Java11Library::read));
    }

    private static Optional<ClassModel> read(Location location) {
        try (InputStream in = location.archive().getInputStream(location.entry())) {
            boolean ofJdk = location.entry().getName().endsWith(".sig");
            return Optional.of(ClassFile.of().parse(in.readAllBytes()))
                    .filter(type -> ofJdk || type.majorVersion() <= ClassFile.JAVA_11_VERSION);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        for (ZipFile archive : archives) {
            archive.close();
        }
    }
}
