package io.quorate.benchmark.survey;

import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.LoadFailure;
import io.quorate.benchmark.load.Znodes;
import io.quorate.benchmark.survey.Feature.Operation;
import io.quorate.client.CreateMode;
import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The znodes and sessions of one feature at one size, on one server. Closing it removes them.
final class Fixture implements AutoCloseable {
    private static final int CREATES_AT_ONCE = 200;

    /// Below the 50 connections that a server's listen queue holds by default.
    private static final int THREADS = 40;

    private static final int MAX_SHOWN_CHARACTERS = 300;

    @FunctionalInterface
    interface Action {
        void run() throws Exception;
    }

    @FunctionalInterface
    interface NumberedAction {
        void run(int number) throws Exception;
    }

    @FunctionalInterface
    interface Clock {
        long nanos() throws IOException;
    }

    final Target target;
    final int size;
    final int inFlight;

    /// An empty znode that belongs to this fixture.
    final String root;

    final Session session;

    private final Clock clock;
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private long unmeasuredNanos;

    Fixture(Target target, Clock clock, int size, int inFlight) throws IOException {
        this.target = target;
        this.clock = clock;
        this.size = size;
        this.inFlight = inFlight;
        session = newSession();
        root = pathOf(session.call(create("/survey-", 0, CreateMode.PERSISTENT_SEQUENTIAL)));
    }

    /// The cost so far, of which only differences have a meaning.
    long nanos() throws IOException {
        return clock.nanos() - unmeasuredNanos;
    }

    /// Runs a part of an operation that only restores its precondition.
    void unmeasured(Action action) throws Exception {
        long before = clock.nanos();
        action.run();
        unmeasuredNanos += clock.nanos() - before;
    }

    /// For a client's CPU time: leaves out the work of this thread, and keeps that of the library's threads.
    void unmeasuredInThisThread(Action action) throws Exception {
        long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        action.run();
        unmeasuredNanos += ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before;
    }

    static void check(boolean correct, Object result) throws LoadFailure {
        if (!correct) {
            String text = result.toString();
            throw new LoadFailure("wrong result: " + text.substring(0, Math.min(text.length(), MAX_SHOWN_CHARACTERS)));
        }
    }

    /// Closes the resource with this fixture.
    <T extends AutoCloseable> T own(T resource) {
        resources.push(resource);
        return resource;
    }

    /// The caller closes it.
    Session newSession() throws IOException {
        return new Session(target.clients(), inFlight);
    }

    /// Sessions that are not measured. They do without TLS, because its handshakes would take most of the survey's
    /// time.
    List<Session> others(int count) throws IOException {
        return open(target.plain(), count);
    }

    List<Session> sessions(int count) throws IOException {
        return open(target.clients(), count);
    }

    private List<Session> open(Endpoint server, int count) throws IOException {
        List<Session> sessions = Collections.synchronizedList(new ArrayList<>());
        resources.push(() -> concurrently(sessions.size(), i -> sessions.get(i).close()));
        concurrently(count, _ -> sessions.add(new Session(server, inFlight)));
        return sessions;
    }

    /// Runs the action for each number below `count`. Concurrent writes share the server's flushes.
    static void concurrently(int count, NumberedAction action) throws IOException {
        var threads = Executors.newFixedThreadPool(THREADS, Thread.ofVirtual().factory());
        try (threads) {
            for (Future<?> done : times(
                    count,
                    i -> threads.submit(() -> {
                        action.run(i);
                        return i;
                    }))) {
                done.get();
            }
        } catch (ExecutionException e) {
            throw new IOException(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /// Random, so that compression does not help, and the same for both products.
    static byte[] data(int bytes) {
        byte[] data = new byte[bytes];
        new SplittableRandom(bytes).nextBytes(data);
        return data;
    }

    static Request.Create create(String path, int bytes, CreateMode mode) {
        return new Request.Create(OpCode.CREATE, path, data(bytes), List.copyOf(Acl.OPEN), mode.flags(), 0);
    }

    /// The path in the reply to a create.
    static String pathOf(Response response) {
        return response instanceof Response.Created created
                ? created.path()
                : Objects.requireNonNull(((Response.Path) response).path());
    }

    /// Creates one znode, and returns its path.
    String znode(int bytes) throws IOException {
        session.call(create(root + "/znode", bytes, CreateMode.PERSISTENT));
        return root + "/znode";
    }

    /// Creates small children of {@link #root}, and returns their paths.
    List<String> children(int count) throws IOException {
        return children(session, count, CreateMode.PERSISTENT);
    }

    List<String> children(Session owner, int count, CreateMode mode) throws IOException {
        List<String> paths = times(count, i -> root + "/child-" + i);
        owner.call(paths.stream()
                .<Request>map(path -> create(path, Znodes.CONTENT_BYTES, mode))
                .gather(Gatherers.windowFixed(CREATES_AT_ONCE))
                .map(creates -> new Request.Multi(OpCode.MULTI, creates))
                .toList());
        return paths;
    }

    /// Creates a znode with {@link #size} children. Fails if it exists, which checks an earlier delete.
    Request createTree(String path) {
        Stream<String> paths = Stream.concat(Stream.of(path), Znodes.below(path, size).stream());
        return new Request.Multi(OpCode.MULTI, paths.map(Znodes::create).toList());
    }

    static <T> List<T> times(int count, IntFunction<T> element) {
        return IntStream.range(0, count).mapToObj(element).toList();
    }

    /// An operation that sends one batch of this request.
    <R extends Response> Operation repeat(Request request, Class<R> type, Predicate<R> correct) {
        return send(Collections.nCopies(inFlight, request), type, correct);
    }

    <R extends Response> Operation send(List<? extends Request> requests, Class<R> type, Predicate<R> correct) {
        return () -> {
            for (Response response : session.call(requests)) {
                check(type.isInstance(response) && correct.test(type.cast(response)), response);
            }
            return requests.size();
        };
    }

    /// An operation that runs the action once.
    static Operation once(Action action) {
        return () -> {
            action.run();
            return 1;
        };
    }

    /// Closes all resources even after a failure, so that they do not add to the cost of later features.
    @Override
    public void close() throws IOException {
        resources.addLast(session);
        resources.addLast(this::removeZnodes);
        IOException failure = null;
        for (AutoCloseable resource : resources) {
            try {
                resource.close();
            } catch (Exception e) {
                failure = failure == null ? new IOException("while closing: " + e, e) : failure;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void removeZnodes() throws IOException {
        try (Session cleaner = new Session(target.plain(), inFlight)) {
            cleaner.logIn(Setup.USER, Setup.PASSWORD);
            var paths = new ArrayList<>(List.of(root));
            for (int listed = 0; listed < paths.size(); ) {
                List<Request> lists = paths.subList(listed, paths.size()).stream()
                        .<Request>map(path -> new Request.Watchable(OpCode.GET_CHILDREN, path, false))
                        .toList();
                for (Response children : cleaner.call(lists)) {
                    String parent = paths.get(listed++);
                    ((Response.Names) children).names().forEach(name -> paths.add(parent + "/" + name));
                }
            }
            cleaner.call(Znodes.deleteAll(paths.reversed()).toList());
        }
    }
}
