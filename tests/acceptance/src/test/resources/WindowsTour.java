import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipFile;

/// The tutorial and the commands for developers, through the `.cmd` scripts. It runs on Windows' Java, so it is a
/// resource. Arguments: the zip, an empty folder, and a port with the free ones that `quorate up` needs for three
/// servers. Optionally, a folder with the two jars of the test kit.
public final class WindowsTour {
    private static final Charset NATIVE = Charset.forName(System.getProperty("native.encoding"));

    /// Java gets its arguments in the code page of the system.
    private static final String FOLDER = NATIVE.newEncoder().canEncode("集群") ? "my 集群" : "my cluster";

    private static Path root;
    private static int port;

    public static void main(String[] arguments) throws Exception {
        root = Files.createDirectories(Path.of(arguments[1], FOLDER).toAbsolutePath());
        port = Integer.parseInt(arguments[2]);
        for (int id = 1; id <= 3; id++) {
            unzip(arguments[0], home(id));
        }
        expect(1, "zkServer.cmd", 1, "copy zoo_sample.cfg");
        expect(1, "quorate.cmd migrate", 2, "does not work on Windows");
        try {
            followTheTutorial();
        } finally {
            for (int id = 1; id <= 3; id++) {
                run(id, "zkServer.cmd stop");
            }
        }
        expect(1, "zkTxnLogToolkit.cmd data\\version-2\\log.100000001", 0, "createSession");
        expect(1, "quorate.cmd doctor conf\\zoo.cfg", 0, FOLDER);
        serve("quorate.cmd up --data up --port " + port);
        serve("quorate.cmd test-server --port " + port);
        if (arguments.length > 3) {
            runAProgram(Path.of(arguments[3]).toAbsolutePath());
        }
        System.out.println("All steps passed with the code page " + NATIVE + ".");
    }

    private static void followTheTutorial() throws Exception {
        for (int id = 1; id <= 3; id++) {
            configure(id);
            expect(id, "zkServer.cmd start", 0, "STARTED");
        }
        for (int id : List.of(1, 2, 3)) {
            await(() -> run(id, "zkServer.cmd status"), "Mode: ");
        }
        expect(1, "zkServer.cmd start", 1, "already running");
        expect(1, "zkCli.cmd -server 127.0.0.1:" + port + " create /greeting \"hello world\"", 0, "Created /greeting");
        Files.writeString(home(1).resolve("lines.txt"), "create /large " + "x".repeat(900_000) + "\r\nstat /large\r\nquit\r\n");
        expect(1, "zkCli.cmd -server 127.0.0.1:" + port + " <lines.txt", 0, "dataLength = 900000");
        expect(2, "zkServer.cmd stop", 0, "STOPPED");
        await(() -> run(3, "quorate.cmd shell --server 127.0.0.1:" + (port + 2) + " get /greeting"), "hello world");
        expect(3, "zkServer.cmd stop", 0, "STOPPED");
        await(() -> run(1, "zkServer.cmd status"), "It is probably not running");
    }

    /// Each server gets another of Notepad's encodings.
    private static void configure(int id) throws Exception {
        Path data = Files.createDirectory(home(id).resolve("data"));
        Files.writeString(data.resolve("myid"), id + " \r\n");
        String text = Files.readString(home(id).resolve("conf/zoo_sample.cfg"))
                .replace("dataDir=${configDir}/../data", "dataDir=" + data)
                .replace("clientPort=2181", "clientPort=" + (port + id - 1))
                + "clientPortAddress=127.0.0.1\r\nadmin.serverPort=" + (port + 5899 + id);
        text += id == 3 ? "\r\ndataLogDir=" + home(id).resolve("txns") : "";
        for (int other = 1; other <= 3; other++) {
            text += "\r\nserver.%d=127.0.0.1:%d:%d".formatted(other, port + 699 + other, port + 1699 + other);
        }
        Files.writeString(home(id).resolve("conf/zoo.cfg"), (id == 1 ? "\ufeff" : "") + text, id == 2 ? NATIVE : UTF_8);
    }

    private static void serve(String command) throws Exception {
        Process process = start(1, command, Files.createTempFile(root, "server", ".txt"));
        try {
            await(() -> run(1, "zkCli.cmd -server 127.0.0.1:" + port + " ls /"), "[zookeeper]");
        } finally {
            List<ProcessHandle> all = new ArrayList<>(process.descendants().toList());
            all.add(process.toHandle());
            all.forEach(ProcessHandle::destroyForcibly);
            all.forEach(one -> one.onExit().join());
        }
    }

    private static void runAProgram(Path testKit) throws Exception {
        Files.writeString(home(1).resolve("Job.java"), """
                class Job {
                    public static void main(String[] arguments) throws Exception {
                        try (var zk = io.quorate.test.Zk.start();
                                var coordinator = io.quorate.client.Coordinator.connect(zk.connectString());
                                var lease = coordinator.readWriteLock("/lock").exclusive().acquire()) {
                            lease.guard().create("/report", "locked".getBytes());
                            System.out.println(coordinator.watchTree("/").get().get("/report").text() + " and read");
                        }
                    }
                }
                """);
        Files.writeString(home(1).resolve("bin/job.cmd"), "@\"%JAVA_HOME%\\bin\\java\" -cp \"" + testKit + "\\*;lib\\*\" Job.java\r\n");
        expect(1, "job.cmd", 0, "locked and read");
    }

    private static Path home(int id) {
        return root.resolve("zookeeper-" + id);
    }

    private static void unzip(String file, Path home) throws Exception {
        try (var zip = new ZipFile(file)) {
            for (var entry : zip.stream().filter(one -> !one.isDirectory()).toList()) {
                Path target = home.resolve(entry.getName().replaceFirst("[^/]*/", ""));
                Files.createDirectories(target.getParent());
                Files.copy(zip.getInputStream(entry), target);
            }
        }
    }

    private static Process start(int id, String command, Path output) throws Exception {
        Path typed = Files.createTempFile(home(id), "typed", ".cmd");
        Files.writeString(typed, "@bin\\" + command + "\r\n");
        var builder = new ProcessBuilder("cmd", "/c", typed.getFileName().toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder.directory(home(id).toFile()).redirectErrorStream(true).redirectOutput(output.toFile()).start();
    }

    /// Returns the exit code, a colon and the output.
    private static String run(int id, String command) throws Exception {
        Path output = Files.createTempFile(root, "output", ".txt");
        int exitCode = start(id, command, output).onExit().get(2, TimeUnit.MINUTES).exitValue();
        String result = exitCode + ": " + new String(Files.readAllBytes(output), NATIVE);
        System.out.println(id + "> " + command + "\n" + result);
        return result;
    }

    private static void expect(int id, String command, int exitCode, String text) throws Exception {
        String result = run(id, command);
        if (!result.startsWith(exitCode + ":") || !result.contains(text) || result.contains("Exception")) {
            throw new AssertionError(command + " must end with " + exitCode + " and print '" + text + "'");
        }
    }

    private static void await(Callable<String> output, String text) throws Exception {
        long deadlineNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (!output.call().contains(text)) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new AssertionError("no '" + text + "' within two minutes");
            }
        }
    }
}
