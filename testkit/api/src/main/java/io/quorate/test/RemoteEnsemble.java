package io.quorate.test;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// An ensemble in the {@link ServerProcess}.
final class RemoteEnsemble {
    /// The system properties that the servers read. An ensemble keeps the values that they had at its start.
    private static final Pattern INHERITED =
            Pattern.compile("(zookeeper|jute|znode|readonlymode|java\\.security\\.(auth|krb5))\\..*");

    private final UnaryOperator<List<String>> process;
    private final String id;
    private volatile boolean closed;

    private RemoteEnsemble(UnaryOperator<List<String>> process, String id) {
        this.process = process;
        this.id = id;
    }

    static Zk start(Path javaHome, List<String> options) {
        List<String> request = startRequest(options);
        try {
            String classPath = ServerClasses.classPath();
            UnaryOperator<List<String>> process = ServerProcess.shared(javaHome, classPath);
            List<String> reply = process.apply(request);
            if (reply.get(0).equals(ServerProcess.EXITED)) {
                // It may have died just before the request.
                process = ServerProcess.shared(javaHome, classPath);
                reply = process.apply(request);
            }
            if (reply.get(0).equals(ServerProcess.EXITED)) {
                throw new IOException(reply.get(1));
            }
            var ensemble = new RemoteEnsemble(process, result(reply));
            return CommandSendingZk.of(ensemble::send, ensemble::close);
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException(
                    "cannot run the servers with the Java in " + javaHome + ": " + e.getMessage(), e);
        }
    }

    private static List<String> startRequest(List<String> options) {
        var request = new ArrayList<>(List.of("start", String.valueOf(options.size())));
        request.addAll(options);
        for (String name : System.getProperties().stringPropertyNames()) {
            // A parallel test may have cleared the property by now.
            String value = System.getProperty(name);
            if (value != null && INHERITED.matcher(name).matches()) {
                request.addAll(List.of(name, value));
            }
        }
        return request;
    }

    private String send(String command) {
        if (closed) {
            throw new IllegalStateException("the ensemble is closed");
        }
        return result(process.apply(List.of("command", id, command)));
    }

    /// For an error, throws the same exception as in-process servers would.
    private static String result(List<String> reply) {
        String text = reply.get(1);
        switch (reply.get(0)) {
            case "ok":
                return text;
            case "argument":
                throw new IllegalArgumentException(text);
            case ServerProcess.EXITED:
                throw new IllegalStateException("the ensemble has failed: " + text);
            default:
                throw new IllegalStateException(text);
        }
    }

    private void close() {
        closed = true;
        List<String> reply = process.apply(List.of("close", id));
        if (!reply.get(0).equals(ServerProcess.EXITED)) {
            result(reply);
        }
    }
}
