package io.quorate.simulation.mutation;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/// Compiles a few sources in memory, against the current class path. Not thread-safe.
final class MutantCompiler implements Closeable {
    /// Without line numbers, only the classes that a mutation changes get other bytecode.
    private static final List<String> OPTIONS = List.of(
            "-g:none", "-proc:none", "-nowarn", "-implicit:none", "-classpath", System.getProperty("java.class.path"));

    private final JavaCompiler compiler;

    /// Reused, because it caches the contents of the class path.
    private final StandardJavaFileManager files;

    MutantCompiler() {
        JavaCompiler found = ToolProvider.getSystemJavaCompiler();
        if (found == null) {
            throw new IllegalStateException("this Java has no compiler: a JDK is needed");
        }
        compiler = found;
        files = found.getStandardFileManager(null, null, null);
    }

    /// @param sources the source texts by path; each path ends with the file name of its class
    /// @return the bytecode by class name
    /// @throws IllegalStateException with the compiler's output, if compilation fails
    Map<String, byte[]> compile(Map<String, String> sources) {
        List<JavaFileObject> units = sources.entrySet().stream()
                .map(entry ->
                        SimpleJavaFileObject.forSource(URI.create("string:///" + entry.getKey()), entry.getValue()))
                .toList();
        StringWriter diagnostics = new StringWriter();
        Memory memory = new Memory(files);
        if (!compiler.getTask(diagnostics, memory, null, OPTIONS, null, units).call()) {
            throw new IllegalStateException("the mutant does not compile: " + diagnostics);
        }
        return memory.classes();
    }

    @Override
    public void close() throws IOException {
        files.close();
    }

    private static final class CompiledClass extends SimpleJavaFileObject {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        CompiledClass(String name) {
            super(URI.create("memory:///" + name.replace('.', '/') + ".class"), Kind.CLASS);
        }

        @Override
        public OutputStream openOutputStream() {
            return bytes;
        }
    }

    /// Collects the compiled classes in memory.
    private static final class Memory extends ForwardingJavaFileManager<JavaFileManager> {
        private final Map<String, CompiledClass> compiled = new TreeMap<>();

        Memory(JavaFileManager others) {
            super(others);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
            return compiled.computeIfAbsent(className, CompiledClass::new);
        }

        Map<String, byte[]> classes() {
            Map<String, byte[]> classes = new TreeMap<>();
            compiled.forEach((name, compiledClass) -> classes.put(name, compiledClass.bytes.toByteArray()));
            return classes;
        }
    }
}
