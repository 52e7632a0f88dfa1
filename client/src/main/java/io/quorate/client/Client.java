package io.quorate.client;

import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A session with an ensemble. Calls return immediately, and replies come in the order of the calls. Futures fail
/// with a {@link RequestException}, and complete on the thread that reads replies, which must not be blocked.
/// Paths are relative to the chroot. Thread-safe.
///
/// Methods with a path throw an `IllegalArgumentException` that names the broken rule if the path is invalid.
public final class Client implements AutoCloseable {
    /// A version argument that matches any version.
    public static final int ANY_VERSION = -1;

    private final Session session;
    private final EventDispatcher events;
    private final Chroot chroot;

    private Client(Session session, EventDispatcher events, Chroot chroot) {
        this.session = session;
        this.events = events;
        this.chroot = chroot;
    }

    /// Starts to connect and returns immediately; calls wait for the connection.
    ///
    /// @param listener receives the events of watches and of the connection, in order, on a thread of its own
    public static Client open(ClientSettings settings, Consumer<WatchEvent> listener) {
        return start(settings, null, listener);
    }

    /// Like the other `open`, but `dialer` opens the connections.
    public static Client open(ClientSettings settings, Dialer dialer, Consumer<WatchEvent> listener) {
        return start(settings, dialer, listener);
    }

    private static Client start(ClientSettings settings, @Nullable Dialer dialer, Consumer<WatchEvent> listener) {
        Chroot chroot = settings.servers().chroot();
        EventDispatcher events = new EventDispatcher(chroot, listener);
        Session session = new Session(settings, ServerSelector.of(settings.servers()), dialer, events);
        session.start();
        return new Client(session, events, chroot);
    }

    /// The same session without the chroot, for system znodes below `/zookeeper`.
    public Client unrooted() {
        return new Client(session, events, Chroot.NONE);
    }

    public Chroot chroot() {
        return chroot;
    }

    public ConnectionState state() {
        return session.state();
    }

    public SessionId sessionId() {
        return session.id();
    }

    /// The timeout granted by the server; before the first connection the requested one.
    public int sessionTimeoutMillis() {
        return session.timeoutMillis();
    }

    /// Null before the first connection.
    public @Nullable ServerAddress server() {
        return session.server();
    }

    /// Waits until the client is connected, or in a final state.
    ///
    /// @return the state then, or after the timeout
    public ConnectionState awaitConnected(long timeoutMillis) throws InterruptedException {
        return session.awaitConnected(TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
    }

    /// The servers that have failed since the last connection, with the reason for each. Empty if none has.
    public String unanswered() {
        return session.servers.unanswered();
    }

    /// Whether the last attempt on every server failed with "connection refused" or an unknown host. False
    /// while connected.
    public boolean allServersDown() {
        return session.servers.allDown();
    }

    /// Waits until the listener has processed all events so far. The listener itself must not call this.
    public void awaitEvents() throws InterruptedException {
        events.drain();
    }

    /// Waits for a call.
    ///
    /// @throws RequestException if it failed
    public static <T> T await(CompletableFuture<T> call) throws InterruptedException {
        try {
            return call.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RequestException failed) {
                throw failed.rethrown();
            }
            throw new IllegalStateException("a call failed for no reason of its own", e.getCause());
        }
    }

    /// @param ttlMillis 0 except for the modes with a TTL
    /// @return the path, with the number of a sequential znode, and its stat
    public CompletableFuture<Response.Created> create(
            String path, byte @Nullable [] data, List<Acl> acl, CreateMode mode, long ttlMillis) {
        if (mode.isSequential()) {
            ZnodePath.checkPrefix(path);
        } else {
            ZnodePath.check(path);
        }
        Request request =
                new Request.Create(mode.op(), chroot.outward(path), data, List.copyOf(acl), mode.flags(), ttlMillis);
        return call(request, path, Response.Created.class)
                .thenApply(made -> new Response.Created(chroot.inward(made.path()), made.stat()));
    }

    public CompletableFuture<Void> delete(String path, int version) {
        return done(call(new Request.Delete(outward(path), version), path, Response.Empty.class));
    }

    /// Empty if there is no such znode; the watch is set in both cases.
    public CompletableFuture<Optional<Stat>> exists(String path, boolean watch) {
        return call(new Request.Watchable(OpCode.EXISTS, outward(path), watch), path, Response.StatOnly.class)
                .handle((found, failure) -> {
                    if (failure == null) {
                        return Optional.of(found.stat());
                    }
                    if (cause(failure) instanceof RequestException e && e.is(Failure.NO_NODE)) {
                        return Optional.empty();
                    }
                    throw new CompletionException(cause(failure));
                });
    }

    public CompletableFuture<Response.Data> getData(String path, boolean watch) {
        return call(new Request.Watchable(OpCode.GET_DATA, outward(path), watch), path, Response.Data.class);
    }

    /// The names are not sorted.
    public CompletableFuture<Response.NamesAndStat> getChildren(String path, boolean watch) {
        return call(
                new Request.Watchable(OpCode.GET_CHILDREN2, outward(path), watch), path, Response.NamesAndStat.class);
    }

    /// Lists any number of children, without a watch. A long list is requested in pages if the server supports
    /// that. Children that are created or deleted meanwhile may or may not be included.
    public CompletableFuture<Response.NamesAndStat> getAllChildren(String path) {
        return exists(path, false)
                .thenCompose(stat -> stat.isPresent() && stat.get().numChildren() > PagedChildren.MANY
                        ? new PagedChildren(this, path).ask()
                        : getChildren(path, false));
    }

    /// The names after `after` in ascending order, or the first ones if it is null, as many as fit into one
    /// reply. Only Quorate's servers support this.
    public CompletableFuture<Response.NamesAndStat> getChildrenBehind(String path, @Nullable String after) {
        return new PagedChildren(this, path).behind(after);
    }

    public CompletableFuture<Stat> setData(String path, byte @Nullable [] data, int version) {
        return call(new Request.SetData(outward(path), data, version), path, Response.StatOnly.class)
                .thenApply(Response.StatOnly::stat);
    }

    public CompletableFuture<Response.AclAndStat> getAcl(String path) {
        return call(new Request.PathOnly(OpCode.GET_ACL, outward(path)), path, Response.AclAndStat.class);
    }

    public CompletableFuture<Stat> setAcl(String path, List<Acl> acl, int version) {
        return call(new Request.SetAcl(outward(path), List.copyOf(acl), version), path, Response.StatOnly.class)
                .thenApply(Response.StatOnly::stat);
    }

    /// Completes when this client's server has applied all txns that the leader had when it received the request.
    public CompletableFuture<Void> sync(String path) {
        return done(call(new Request.PathOnly(OpCode.SYNC, outward(path)), path, Response.Path.class));
    }

    /// Applies all operations or none. The future fails with the error of the operation that failed.
    public CompletableFuture<List<Response.Result>> multi(List<Request> operations) {
        MultiCall multi = new MultiCall(chroot, operations);
        return call(multi.request(), null, Response.Multi.class).thenApply(multi::results);
    }

    /// The ephemerals of this session whose path begins with `prefix`.
    public CompletableFuture<List<String>> getEphemerals(String prefix) {
        return call(new Request.PathOnly(OpCode.GET_EPHEMERALS, outward(prefix)), prefix, Response.Names.class)
                // Servers compare characters, not names: `/app` also finds `/apple`.
                .thenApply(found -> found.names().stream()
                        .filter(chroot::holds)
                        .map(chroot::inward)
                        .collect(Collectors.toUnmodifiableList()));
    }

    /// How many znodes there are below `path`.
    public CompletableFuture<Integer> getAllChildrenNumber(String path) {
        return call(new Request.PathOnly(OpCode.GET_ALL_CHILDREN_NUMBER, outward(path)), path, Response.Count.class)
                .thenApply(Response.Count::count);
    }

    public CompletableFuture<List<Identity>> whoAmI() {
        return call(new Request.Bare(OpCode.WHO_AM_I), null, Response.Identities.class)
                .thenApply(Response.Identities::identities);
    }

    /// Adds an identity to this client, on this connection and all later ones. If a server rejects the
    /// credentials, the client ends in the state `AUTH_FAILED`.
    public CompletableFuture<Void> addAuth(String scheme, byte[] credentials) {
        return done(call(new Request.Auth(0, scheme, credentials.clone()), null, Response.Empty.class));
    }

    /// Sets a watch that stays after an event. It gets no events for changes that happen while this client is
    /// disconnected: read the znodes again after a reconnect, or use a {@link View}, which does so.
    public CompletableFuture<Void> addWatch(String path, PersistentWatch watch) {
        return done(call(
                new Request.WatchSelection(OpCode.ADD_WATCH, outward(path), watch.mode()),
                path,
                Response.WatchAdded.class));
    }

    /// Removes watches; the listener receives an event for each kind that was removed.
    ///
    /// @param evenIfUnreachable remove them locally even if no server can be reached
    public CompletableFuture<Void> removeWatches(String path, WatchKind kind, boolean evenIfUnreachable) {
        String outward = outward(path);
        Request request = new Request.WatchSelection(OpCode.REMOVE_WATCHES, outward, kind.selector());
        return done(call(request, path, Response.Empty.class).handle((ignored, failure) -> {
            boolean forgets = failure == null
                    || (evenIfUnreachable
                            && cause(failure) instanceof RequestException e
                            && e.is(Failure.CONNECTION_LOSS));
            if (!forgets) {
                throw new CompletionException(cause(failure));
            }
            for (WatchEvent.Type gone : session.watches.remove(kind, outward)) {
                events.add(new WatchEvent(WatchEvent.State.SYNC_CONNECTED, gone, path, WatchEvent.NO_ZXID));
            }
            return path;
        }));
    }

    /// Changes the members of the ensemble.
    ///
    /// @param joining servers to add, comma-separated; cannot be combined with `members`
    /// @param leaving ids of servers to remove, comma-separated; cannot be combined with `members`
    /// @param members all servers of the new ensemble
    /// @param configVersion the current version of the configuration; -1: any
    /// @return the new configuration
    public CompletableFuture<Response.Data> reconfig(
            @Nullable String joining, @Nullable String leaving, @Nullable String members, long configVersion) {
        return call(new Request.Reconfig(joining, leaving, members, configVersion), null, Response.Data.class);
    }

    /// Closes the session, which deletes its ephemerals. Waits up to five seconds for the server.
    @Override
    public void close() {
        session.close();
    }

    private String outward(String path) {
        ZnodePath.check(path);
        return chroot.outward(path);
    }

    private <T extends Response> CompletableFuture<T> call(Request request, @Nullable String path, Class<T> type) {
        Call call = Call.of(request, path);
        // A call that times out after it was sent stays in the queue, to keep its place in the order of replies.
        session.timeouts.add(call.answer());
        session.send(call);
        return call.answer().handle((response, failure) -> {
            session.timeouts.forgetDone();
            if (failure != null) {
                Throwable cause = cause(failure);
                throw new CompletionException(cause instanceof TimeoutException ? session.timedOut(path) : cause);
            }
            if (!type.isInstance(response)) {
                throw new CompletionException(
                        RequestException.of(Failure.MARSHALLING_ERROR, path, "unexpected " + response));
            }
            return type.cast(response);
        });
    }

    private static <T> CompletableFuture<Void> done(CompletableFuture<T> call) {
        return call.thenAccept(ignored -> {});
    }

    static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
