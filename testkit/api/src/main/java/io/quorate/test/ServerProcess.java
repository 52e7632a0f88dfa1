package io.quorate.test;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Runs the servers in a child process. The child exits when its standard input is closed, so it also exits if
/// the test's process is killed.
final class ServerProcess {
    /// The system properties that the servers read. They are passed on to the child process.
    private static final Pattern INHERITED =
            Pattern.compile("(zookeeper|jute|znode|readonlymode|java\\.security\\.(auth|krb5))\\..*");

    private static final Pattern ESCAPE = Pattern.compile("\\\\u(\\p{XDigit}{4})");

    private final Process process;
    private final int controlPort;
    private volatile boolean closed;

    private ServerProcess(Process process) throws IOException {
        this.process = process;
        var output = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        var earlierOutput = new StringBuilder();
        String line = output.readLine();
        // The JVM may print warnings before the first line of JSON.
        for (; line != null && !line.startsWith("{"); line = output.readLine()) {
            earlierOutput.append('\n').append(line);
        }
        if (line == null) {
            throw new IOException("the process has exited; see its standard error" + earlierOutput);
        }
        controlPort = Integer.parseInt(field(checkReply(line), "controlPort"));
    }

    static Zk start(Path javaHome, List<String> options) {
        try {
            var builder = new ProcessBuilder(command(javaHome, options)).redirectError(ProcessBuilder.Redirect.INHERIT);
            // These variables hold options for the test's Java version, such as agents and garbage collectors.
            builder.environment().keySet().removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
            Process process = builder.start();
            try {
                var servers = new ServerProcess(process);
                return new CommandSendingZk(servers::send, servers::close);
            } catch (IOException | RuntimeException e) {
                killAndWait(process);
                throw e;
            }
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException(
                    "cannot run the servers with the Java in " + javaHome + ": " + e.getMessage(), e);
        }
    }

    private static List<String> command(Path javaHome, List<String> options) throws IOException, URISyntaxException {
        // Without -XX:-UsePerfData, a killed JVM leaves its hsperfdata file behind.
        var command = new ArrayList<>(List.of(
                javaHome.resolve("bin/java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData"));
        System.getProperties().stringPropertyNames().stream()
                .filter(INHERITED.asMatchPredicate())
                .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
        command.addAll(List.of("-cp", ServerClasses.classPath(), ServerClasses.class.getName(), "--until-eof"));
        command.addAll(options);
        return command;
    }

    private String send(String command) {
        // Another process may use the control port by now.
        if (closed || !process.isAlive()) {
            throw new IllegalStateException("the ensemble " + (closed ? "is closed" : "has failed"));
        }
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(InetAddress.getAllByName("127.0.0.1")[0], controlPort));
            socket.getOutputStream().write(command.getBytes(StandardCharsets.UTF_8));
            socket.shutdownOutput();
            return field(
                    checkReply(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)), "result");
        } catch (IOException e) {
            throw new IllegalStateException("the ensemble has failed", e);
        }
    }

    /// Returns a successful reply. For an error, throws the same exception as in-process servers would.
    private static String checkReply(String json) throws IOException {
        if (field(json, "ok").equals("true")) {
            return json;
        }
        String error = field(json, "error");
        if (error.isEmpty()) {
            throw new IOException("the test server process did not reply");
        }
        throw field(json, "kind").equals("argument")
                ? new IllegalArgumentException(error)
                : new IllegalStateException(error);
    }

    /// Returns the value of a JSON field, or an empty string if the field is missing.
    private static String field(String json, String name) {
        Matcher field = Pattern.compile("\"" + name + "\":(\"[^\"]*\"|\\w+)").matcher(json);
        String value = field.find() ? field.group(1).replace("\"", "") : "";
        return ESCAPE.matcher(value)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
    }

    private void close() {
        closed = true;
        killAndWait(process);
    }

    /// Kills the process and waits for it to exit, even if the calling thread is interrupted.
    private static void killAndWait(Process process) {
        process.destroyForcibly();
        boolean interrupted = false;
        while (process.isAlive()) {
            try {
                process.waitFor();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
