package io.quorate.acceptance.harness;

import io.quorate.harness.Command;
import io.quorate.harness.Leash;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Client programs among the test resources, in other languages than Java. Whoever lacks what they need is
/// told what to install; `.ci/run` does that on Debian.
public final class Programs {
    private static final Path RESOURCES = Archive.TARGET.resolve("test-classes").toAbsolutePath();

    /// The files of ZooKeeper's client for C that make the library.
    private static final List<String> LIBRARY = List.of(
            "src/zookeeper",
            "src/zk_sasl",
            "src/mt_adaptor",
            "src/zk_log",
            "src/addrvec",
            "src/recordio",
            "src/zk_hashtable",
            "src/hashtable/hashtable",
            "src/hashtable/hashtable_itr",
            "generated/zookeeper.jute");

    /// Programs with that library, by the names of their sources.
    private static final Map<String, String> SECURE = new ConcurrentHashMap<>();

    private Programs() {}

    /// A script for the system's Python, where its packages of clients are.
    public static Command inPython(String script, String... arguments) {
        String python = "/usr/bin/python3";
        require(Command.of(python, "-c", "import kazoo"), python + " finds no kazoo", "python3-kazoo");
        // The mark comes last: to Python it is one argument more.
        return run(List.of(python, RESOURCES.resolve(script).toString()), arguments);
    }

    /// A program that is compiled with the threaded library of ZooKeeper's client for C.
    ///
    /// @param source without its ending
    public static Command inC(String source, String... arguments) {
        return run(List.of(compiled(source, List.of("-lzookeeper_mt"), "libzookeeper-mt-dev")), arguments);
    }

    /// The same with a library that knows TLS and SASL. No distribution has one, but a package for Node.js brings the
    /// sources.
    public static Command inSecureC(String source, String... arguments) {
        return run(List.of(SECURE.computeIfAbsent(source, Programs::compiledWithSecureLibrary)), arguments);
    }

    private static String compiledWithSecureLibrary(String source) {
        // Test processes share the sources.
        try (FileChannel file = FileChannel.open(
                        Archive.TARGET.resolve("c-library.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = file.lock()) {
            Path sources = brought("c-library").resolve("node_modules/zookeeper/deps");
            require(
                    Command.of(
                            "tar",
                            "-xzf",
                            sources.resolve("zookeeper-client-c.tar.gz").toString(),
                            "-C",
                            sources.toString()),
                    "the sources of the library are not there",
                    "tar");
            Path library = sources.resolve("zookeeper-client-c");
            List<String> all = new ArrayList<>(List.of("-w", "-I" + RESOURCES.resolve("c-library")));
            for (String headers : List.of("include", "generated", "src")) {
                all.add("-I" + library.resolve(headers));
            }
            for (String name : LIBRARY) {
                all.add(library.resolve(name + ".c").toString());
            }
            all.addAll(List.of("-lssl", "-lcrypto", "-lsasl2", "-lm"));
            return compiled(source, all, "libssl-dev, libsasl2-dev and libsasl2-modules");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write into " + Archive.TARGET, e);
        }
    }

    /// @param with what else the compiler is told
    /// @param packages what Debian calls what has to be there for it
    private static String compiled(String source, List<String> with, String packages) {
        require(Command.of("gcc", "--version"), "gcc is not there", "gcc, libc6-dev, " + packages);
        String program = Archive.WORKSHOP.resolve(source).toAbsolutePath().toString();
        String file = RESOURCES.resolve(source + ".c").toString();
        List<String> words =
                new ArrayList<>(List.of("gcc", "-std=gnu11", "-Wall", "-Werror", "-DTHREADED", "-o", program, file));
        words.addAll(with);
        words.add("-lpthread");
        require(
                Command.of(words),
                file + " cannot be compiled",
                "gcc, libc6-dev, " + packages + ", if it is only headers or libraries that are missing");
        return program;
    }

    /// A script for Node.js. The packages that it requires, as its lock file names them, are brought by npm
    /// at first, as Maven brings libraries, and stay in `target`.
    ///
    /// @param directory among the resources: `package.json`, `package-lock.json` and `main.js`
    public static Command inNode(String directory, String... arguments) {
        return scriptInNode(directory, "main.js", arguments);
    }

    /// The same for another script of the directory.
    public static Command scriptInNode(String directory, String main, String... arguments) {
        require(Command.of("node", "--version"), "Node.js is not there", "nodejs");
        Path home = brought(directory);
        try (DirectoryStream<Path> scripts = Files.newDirectoryStream(RESOURCES.resolve(directory), "*.js")) {
            for (Path script : scripts) {
                Files.copy(script, home.resolve(script.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write into " + home, e);
        }
        return run(List.of("node", home.resolve(main).toString()), arguments);
    }

    /// Where the packages are that a directory among the resources asks for.
    private static Path brought(String directory) {
        require(Command.of("npm", "--version"), "npm is not there", "npm");
        Path home = Archive.TARGET.resolve(directory).toAbsolutePath();
        try {
            bringPackages(RESOURCES.resolve(directory), home);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write into " + home, e);
        }
        return home;
    }

    private static void bringPackages(Path wanted, Path home) throws IOException {
        // npm keeps its own copy below what it has installed; ours is put in place when it has succeeded.
        Path brought = home.resolve("brought.json");
        Path lock = wanted.resolve("package-lock.json");
        if (Files.exists(brought) && Files.mismatch(brought, lock) == -1) {
            return;
        }
        Files.createDirectories(home);
        for (String name : List.of("package.json", "package-lock.json")) {
            Files.copy(wanted.resolve(name), home.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
        Command.Outcome outcome = Command.of(
                        "npm", "ci", "--prefer-offline", "--ignore-scripts", "--no-audit", "--no-fund")
                .in(home)
                .run();
        if (outcome.exitCode() != 0) {
            throw new AssertionError("'npm ci' cannot bring the packages in " + lock
                    + "; once it has had a network to do so, none is needed any more: " + outcome.err());
        }
        Files.copy(lock, brought, StandardCopyOption.REPLACE_EXISTING);
    }

    private static void require(Command command, String complaint, String packages) {
        Command.Outcome outcome;
        try {
            outcome = command.in(Archive.TARGET).run();
        } catch (UncheckedIOException e) {
            throw new AssertionError(complaint + "; Debian's packages for that: " + packages, e);
        }
        if (outcome.exitCode() != 0) {
            throw new AssertionError(
                    complaint + "; Debian's packages for that: " + packages + "\n" + outcome.out() + outcome.err());
        }
    }

    /// The mark comes last: to these programs it is one argument more.
    private static Command run(List<String> words, String... arguments) {
        var all = new ArrayList<>(words);
        all.addAll(List.of(arguments));
        all.add(Leash.MARK);
        return Command.of(all);
    }
}
