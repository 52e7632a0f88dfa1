package io.quorate.test;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Loads the test server's classes. They are stored in a jar folder that other class loaders do not search, so
/// they cannot conflict with the application's classes.
final class ServerClasses extends ClassLoader {
    static {
        registerAsParallelCapable();
    }

    /// The argument of {@link #main} for the child process that {@link ServerProcess} starts.
    static final String SHARED = "--shared-process";

    private static final String SHARED_PROCESS = "io.quorate.test.server.SharedProcess";
    private static final String COMMANDS = "io.quorate.test.server.Commands";
    private static final String MAIN = "io.quorate.test.server.TestServerMain";
    private static final String FOLDER = "META-INF/quorate-test-server/";
    private static final ClassLoader API_LOADER = Zk.class.getClassLoader();

    /// Null in a checkout in which the server is compiled but not packaged. The server is then on the class path.
    private static final @Nullable URL PACKAGED = API_LOADER.getResource(FOLDER + classFileName(COMMANDS));

    /// Shared by all ensembles, so that classes are loaded only once.
    private static final ClassLoader LOADER = PACKAGED == null ? API_LOADER : new ServerClasses();

    private ServerClasses() {
        super("quorate-test-server", ClassLoader.getPlatformClassLoader());
    }

    /// Starts servers in this process.
    static Zk start(List<String> options) {
        try {
            Object started =
                    LOADER.loadClass(COMMANDS).getConstructor(List.class).newInstance(options);
            @SuppressWarnings("unchecked") // its declaration is in the other class loader
            var commands = (UnaryOperator<String>) started;
            return CommandSendingZk.of(commands, () -> close((Closeable) started));
        } catch (InvocationTargetException e) {
            Throwable cause = e.getCause();
            throw cause instanceof RuntimeException ? (RuntimeException) cause : new IllegalStateException(cause);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "quorate-test-server is not on the class path; add it with the same version as quorate-test", e);
        }
    }

    private static void close(Closeable servers) {
        try {
            servers.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Runs the shared process, or else `quorate test-server` with the given options.
    public static void main(String[] options) throws ReflectiveOperationException {
        if (List.of(options).equals(List.of(SHARED))) {
            ((Runnable) LOADER.loadClass(SHARED_PROCESS).getConstructor().newInstance()).run();
        } else {
            LOADER.loadClass(MAIN).getMethod("main", String[].class).invoke(null, (Object) options);
        }
    }

    /// Returns the class path for {@link #main}. With some build tools, `java.class.path` does not list the jars.
    static String classPath() throws IOException, URISyntaxException {
        URLConnection packaged = PACKAGED == null ? null : PACKAGED.openConnection();
        if (!(packaged instanceof JarURLConnection)) {
            return System.getProperty("java.class.path");
        }
        URL apiLocation = Zk.class.getProtectionDomain().getCodeSource().getLocation();
        return Path.of(apiLocation.toURI())
                + File.pathSeparator
                + Path.of(((JarURLConnection) packaged).getJarFileURL().toURI());
    }

    // ---- class loading

    private static String classFileName(String className) {
        return className.replace('.', '/') + ".class";
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (InputStream stream = API_LOADER.getResourceAsStream(FOLDER + classFileName(name))) {
            if (stream == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = stream.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    @Override
    protected @Nullable URL findResource(String name) {
        return API_LOADER.getResource(FOLDER + name);
    }

    @Override
    protected Enumeration<URL> findResources(String name) throws IOException {
        URL found = findResource(name);
        return found == null ? Collections.emptyEnumeration() : Collections.enumeration(Collections.singleton(found));
    }
}
