package io.quorate.simulation.recipe;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.recipe.Environment;
import io.quorate.recipe.Recipes;
import io.quorate.recipe.Reply;
import io.quorate.simulation.report.Guarantee;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The recipes of one process, and their environment: one session after the other. What a session reports reaches
/// the recipes in order, but sometimes a little later, as when another thread has their lock.
final class RecipeClient implements Environment, SimulatedSession.Listener {
    /// Sees the traffic, to aim faults and to check it.
    interface Tap {
        void onDialed(RecipeClient client);

        /// The leases of the session must end by this time of the process, whatever they have promised.
        void onShortened(RecipeClient client, long untilNanos);

        /// The recipes have passed this request to the session.
        void onRequested(RecipeClient client, Request request);

        void onSending(RecipeClient client, Wire wire, Request request, SessionId session, int xid);

        /// The recipes are about to get this reply.
        void onReply(RecipeClient client, Request request, Reply reply);

        /// The recipes have sent this request in direct response to the deletion of a znode.
        void onWoken(RecipeClient client, String deleted, List<Request> requests);
    }

    /// Recipes that use more than this are in a loop.
    private static final int MAX_REQUESTS = 20_000;

    /// Longer than the pause of a recipe after a temporary error.
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(150);

    final ClientProcess process;
    final Recipes recipes;
    final int host;

    /// Whether its contenders all have the name of the process, as by default.
    boolean sharesName;

    private final Stage stage;
    private final Tap tap;
    private final Deque<Runnable> news = new ArrayDeque<>();
    private final long[] cutUntilNanos = new long[Stage.SERVERS + 1];
    private SimulatedSession session;
    private @Nullable List<Request> reaction;

    /// When a handshake was sent that may have shortened the timeout of a session without the client's knowledge.
    private final Map<SessionId, Long> unknownShortenings = new HashMap<>();

    private int writes;
    private int requests;
    private int lostReplies;
    private long distanceNanos;
    private boolean closed;

    // As the recipes know it.
    private final List<SessionId> sessions = new ArrayList<>();
    private boolean connected;
    private long timeoutNanos;
    private int connections;
    private long connectedAtNanos;
    private long seenZxid;
    private int inFlight;
    private long retriesUntilNanos;

    RecipeClient(Stage stage, String name, int host, Tap tap) {
        this.stage = stage;
        this.host = host;
        this.tap = tap;
        distanceNanos = stage.distanceNanos(host);
        process = new ClientProcess(stage, name);
        recipes = new Recipes(this, Stage.CHROOT, Acl.OPEN, process.random().nextLong());
        session = new SimulatedSession(stage, process, host, this);
        process.schedule(0, session::dial);
    }

    // ---- for applications and checks

    boolean isConnected() {
        return connected;
    }

    /// Whether the process runs and has not closed its recipes.
    boolean isOpen() {
        return process.isAlive() && !closed;
    }

    boolean isClosed() {
        return closed;
    }

    /// The shortest that the session was granted.
    long timeoutNanos() {
        return timeoutNanos;
    }

    /// Whether the reply that shortens the timeout was lost or late. No client can end its leases in time then.
    boolean isMisled(SessionId id) {
        return stage.now() - unknownShortenings.getOrDefault(id, stage.now()) > stage.timeoutNanos / 2;
    }

    int writes() {
        return writes;
    }

    int lostReplies() {
        return lostReplies;
    }

    int connections() {
        return connections;
    }

    /// By the clock of the process.
    long connectedForNanos() {
        return process.nanoTime() - connectedAtNanos;
    }

    /// The current or last session.
    SessionId sessionId() {
        return sessions.isEmpty() ? SessionId.NONE : sessions.getLast();
    }

    boolean hasHad(SessionId id) {
        return sessions.contains(id);
    }

    /// The zxid of the last reply on this connection.
    long seenZxid() {
        return seenZxid;
    }

    /// Whether the recipes have got all events up to the last change of the znode and its children, and have nothing
    /// more to send. What they know of that znode must then be right.
    boolean hasCaughtUpWith(String path) {
        return connected
                && inFlight == 0
                && stage.now() > retriesUntilNanos
                && !process.isPaused()
                && seenZxid > 0
                && seenZxid >= stage.truth.lastChange(path);
    }

    SessionWatches watches() {
        return session.watches();
    }

    /// Ends the recipes, then the session and the process.
    void close() {
        closed = true;
        var _ = recipes.close()
                .thenRun(() -> session.send(
                        new Request.Bare(OpCode.CLOSE_SESSION), (_, _) -> process.schedule(0, this::kill)));
    }

    // ---- for faults

    @Nullable
    Wire wire() {
        return session.wire();
    }

    void cutFrom(int server, long untilNanos) {
        cutUntilNanos[server] = Math.max(cutUntilNanos[server], untilNanos);
        Wire wire = session.wire();
        if (wire != null && wire.server == server) {
            wire.delayUntil(untilNanos);
        }
    }

    void setDistance(long oneWayNanos) {
        distanceNanos = oneWayNanos;
        Wire wire = session.wire();
        if (wire != null) {
            wire.distanceNanos = oneWayNanos;
        }
    }

    void kill() {
        process.exit();
        session.end();
    }

    // ---- for the recipes

    @Override
    public long nanoTime() {
        return process.nanoTime();
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        process.schedule(delayNanos, task);
    }

    @Override
    public void send(Request request, Consumer<Reply> onReply) {
        if (++requests > MAX_REQUESTS) {
            throw Guarantee.R_QUIET.violation("%s has sent %d requests", process, requests);
        }
        if (reaction != null) {
            reaction.add(request);
        }
        writes += request instanceof Request.Write ? 1 : 0;
        inFlight++;
        process.note(() -> "sends " + Journal.describe(request));
        tap.onRequested(this, request);
        session.send(
                request,
                (reply, zxid) -> report(() -> {
                    inFlight--;
                    if (isTemporary(reply)) {
                        lostReplies++;
                        retriesUntilNanos = stage.now() + RETRY_NANOS;
                    } else {
                        seenZxid = zxid;
                    }
                    process.note(() -> "gets %s at %s for %s"
                            .formatted(Journal.describe(reply), new Zxid(zxid), Journal.describe(request)));
                    tap.onReply(this, request, reply);
                    onReply.accept(reply);
                }));
    }

    private static boolean isTemporary(Reply reply) {
        return reply.code() == Reply.CONNECTION_LOSS
                || reply.code() == ErrorCode.SESSION_EXPIRED.code()
                || reply.code() == ErrorCode.SESSION_MOVED.code();
    }

    @Override
    public long lastZxid() {
        return session.lastZxid();
    }

    @Override
    public void reconnect() {
        session.reconnect();
    }

    // ---- from the session

    @Override
    public void onDialed(Wire wire, long askedNanos) {
        if (askedNanos < timeoutNanos) {
            unknownShortenings.putIfAbsent(sessionId(), stage.now());
        }
        wire.distanceNanos = distanceNanos;
        tap.onDialed(this);
        if (cutUntilNanos[wire.server] > stage.now()) {
            wire.delayUntil(cutUntilNanos[wire.server]);
        }
    }

    @Override
    public void onSending(Wire wire, Request request, SessionId id, int xid) {
        tap.onSending(this, wire, request, id, xid);
    }

    @Override
    public void onConnected(SessionId id, int timeoutMillis, long handshakeSentNanos) {
        int server = Objects.requireNonNull(session.wire()).server;
        report(() -> {
            process.note(() -> "is connected to server " + server + " with session " + id);
            long grantedNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
            if (!id.equals(sessionId())) {
                sessions.add(id);
                timeoutNanos = grantedNanos;
            } else if (grantedNanos < timeoutNanos) {
                timeoutNanos = grantedNanos;
                if (!isMisled(id)) {
                    unknownShortenings.remove(id);
                }
                tap.onShortened(this, handshakeSentNanos + grantedNanos - grantedNanos / 6);
            }
            connected = true;
            connections++;
            connectedAtNanos = process.nanoTime();
            seenZxid = 0;
            recipes.onConnected(id, timeoutMillis, handshakeSentNanos);
        });
    }

    @Override
    public void onDisconnected() {
        report(() -> {
            process.note(() -> "is disconnected");
            connected = false;
            recipes.onDisconnected();
        });
    }

    @Override
    public void onExpired(boolean isGivenUp) {
        report(() -> {
            process.note(() -> "has lost its session");
            connected = false;
            recipes.onExpired(isGivenUp);
            if (!closed) {
                session = new SimulatedSession(stage, process, host, this);
                session.dial();
            }
        });
    }

    @Override
    public void onEvent(EventType type, String path, long zxid) {
        report(() -> {
            process.note(() -> "gets the event " + type + " " + path);
            List<Request> sent = new ArrayList<>();
            reaction = sent;
            recipes.onEvent(type, path, zxid);
            reaction = null;
            if (type == EventType.DELETED) {
                tap.onWoken(this, path, sent);
            }
        });
    }

    private void report(Runnable item) {
        news.add(item);
        if (news.size() == 1) {
            scheduleNews();
        }
    }

    private void scheduleNews() {
        if (!stage.isCalm() && process.random().nextInt(30) == 0) {
            process.schedule(process.random().nextLong(TimeUnit.MILLISECONDS.toNanos(50)), this::deliverNews);
        } else {
            process.next(this::deliverNews);
        }
    }

    private void deliverNews() {
        news.getFirst().run();
        news.removeFirst();
        if (!news.isEmpty()) {
            scheduleNews();
        }
    }
}
