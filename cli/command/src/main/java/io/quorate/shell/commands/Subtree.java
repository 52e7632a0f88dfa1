package io.quorate.shell.commands;

import io.quorate.client.Client;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.protocol.client.Response;
import io.quorate.shell.session.ShellSession;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/// Reads all znodes below a path. Each is read at another time, and znodes that are deleted meanwhile are left out.
record Subtree(Client client, ShellSession shell) {
    /// Requests in flight: enough to hide the round trip.
    private static final int AHEAD = 200;

    /// Visits all znodes below `path`: for each znode all children, sorted, before any of theirs.
    ///
    /// @throws RequestException if `path` itself cannot be listed
    void visit(String path, Consumer<String> visitor) throws InterruptedException {
        Deque<String> open = new ArrayDeque<>();
        List<String> first = children(path);
        first.forEach(visitor);
        first.reversed().forEach(open::push);
        while (!open.isEmpty()) {
            String next = open.pop();
            List<String> below = childrenIfThere(next);
            below.forEach(visitor);
            below.reversed().forEach(open::push);
        }
    }

    /// `path` and all znodes below it, level by level: parents before their children.
    List<String> levels(String path) throws InterruptedException {
        List<String> all = new ArrayList<>();
        all.add(path);
        List<String> level = children(path);
        while (!level.isEmpty()) {
            all.addAll(level);
            level = nextLevel(level);
        }
        return all;
    }

    /// The paths of the children, sorted.
    ///
    /// @throws RequestException if they cannot be listed
    List<String> children(String path) throws InterruptedException {
        return children(path, shell.await(client.getAllChildren(path)));
    }

    private List<String> nextLevel(List<String> level) throws InterruptedException {
        List<String> next = new ArrayList<>();
        ask(level, path -> client.getChildren(path, false), (path, found) -> next.addAll(children(path, found)));
        return next;
    }

    /// Sends a request for each of `paths` and passes the replies to `reader` in order. Skips deleted znodes.
    <T> void ask(List<String> paths, Function<String, CompletableFuture<T>> question, BiConsumer<String, T> reader)
            throws InterruptedException {
        for (int from = 0; from < paths.size(); from += AHEAD) {
            List<String> part = paths.subList(from, Math.min(paths.size(), from + AHEAD));
            List<CompletableFuture<T>> calls = part.stream().map(question).toList();
            for (int i = 0; i < part.size(); i++) {
                Optional<T> answer = ifThere(calls.get(i));
                if (answer.isPresent()) {
                    reader.accept(part.get(i), answer.get());
                }
            }
        }
    }

    /// The paths of the children, sorted; none if `path` does not exist.
    List<String> childrenIfThere(String path) throws InterruptedException {
        return ifThere(client.getAllChildren(path))
                .map(found -> children(path, found))
                .orElse(List.of());
    }

    private <T> Optional<T> ifThere(CompletableFuture<T> calls) throws InterruptedException {
        try {
            return Optional.of(shell.await(calls));
        } catch (RequestException e) {
            if (e.is(Failure.NO_NODE)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static List<String> children(String path, Response.NamesAndStat found) {
        String prefix = path.equals("/") ? "/" : path + "/";
        return found.names().stream().sorted().map(name -> prefix + name).toList();
    }
}
