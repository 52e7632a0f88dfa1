package io.quorate.recipe;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// What all recipes share, across connections and sessions: the state of the connection, the clock of the leases,
/// and the routes of events.
final class RecipeContext {
    final Environment environment;
    final SessionClock clock;
    final List<Acl> acl;
    final String chroot;
    final ReadWindow reads = new ReadWindow();
    final RecentReplies recent = new RecentReplies();

    /// All that have not finished, in the order of their start.
    final Set<Recipe<?>> recipes = new LinkedHashSet<>();

    /// The places that have a lock.
    final Set<Place> holders = new LinkedHashSet<>();

    /// For each lock that is held or waited for.
    final Map<List<String>, LocalQueue> queues = new LinkedHashMap<>();

    /// The open mirrors of subtrees.
    final Set<Mirror<?>> trees = new LinkedHashSet<>();

    final LeaseCounts leases = new LeaseCounts();

    private final Map<String, List<Recipe<?>>> watchers = new HashMap<>();

    SessionId session = SessionId.NONE;
    boolean connected;
    boolean closed;

    /// The heartbeats since the last reply from a server.
    int silentHeartbeats;

    /// The sessions that have ended without a server saying so.
    long sessionsGivenUp;

    private int inFlight;

    /// Those of the requests in flight that wait for the leader or its disks.
    private int slowInFlight;

    /// The last reply or handshake, or the first request or loss of a connection since then.
    private long awaitedSinceNanos;

    private final String idPrefix;
    private long ids;

    RecipeContext(Environment environment, String chroot, List<Acl> acl, long randomId) {
        this.environment = environment;
        this.clock = new SessionClock(environment.nanoTime());
        this.awaitedSinceNanos = environment.nanoTime();
        this.chroot = chroot;
        this.acl = List.copyOf(acl);
        this.idPrefix = "_c_" + String.format("%016x", randomId);
    }

    String withoutChroot(String path) {
        return path.equals(chroot) ? ZnodePath.ROOT : path.substring(chroot.length());
    }

    String withChroot(String path) {
        return !chroot.isEmpty() && path.equals(ZnodePath.ROOT) ? chroot : chroot + path;
    }

    long now() {
        return environment.nanoTime();
    }

    /// The beginning of a name, by which a znode is found after a lost reply. It has no hyphens, as Go clients
    /// split names at them.
    String newId() {
        return idPrefix + String.format("%016x", ++ids);
    }

    /// Whether the server has not answered for a sixth of the session timeout.
    boolean isSilent() {
        return silentHeartbeats >= 2;
    }

    /// Whether a healthy server could seem silent, as replies come in order: one waits for the leader, or is large.
    boolean awaitsLeader() {
        return slowInFlight > 0 || environment.isReceiving();
    }

    /// How long this client has been waiting for any answer from the servers.
    long unansweredNanos() {
        return connected && inFlight == 0 ? 0 : now() - awaitedSinceNanos;
    }

    void setConnected(boolean isConnected) {
        if (isConnected || unansweredNanos() == 0) {
            awaitedSinceNanos = now();
        }
        connected = isConnected;
    }

    /// Extends the leases, as a quorum knows of a request that was sent at this time.
    void confirm(long contactNanos) {
        // A lease that has ended stays ended.
        endOverdueLeases();
        clock.onConfirmed(contactNanos);
    }

    /// Each committed write extends the leases.
    void send(Request request, Consumer<Reply> onReply) {
        boolean isWrite = request instanceof Request.Write;
        long provableNanos = isWrite ? clock.provableAt(now()) : 0;
        if (inFlight++ == 0 && connected) {
            awaitedSinceNanos = now();
        }
        int slow = isWrite || request.op() == OpCode.SYNC ? 1 : 0;
        slowInFlight += slow;
        environment.send(request, reply -> {
            inFlight--;
            slowInFlight -= slow;
            if (closed) {
                return;
            }
            if (isWrite && reply.isOk()) {
                confirm(provableNanos);
            }
            boolean wasSilent = isSilent();
            if (!reply.isTemporary()) {
                silentHeartbeats = 0;
                awaitedSinceNanos = now();
            }
            onReply.accept(reply);
            if (wasSilent && !isSilent()) {
                tellAll(Recipe::onContactChanged);
            }
        });
    }

    void endOverdueLeases() {
        if (!holders.isEmpty() && clock.remainingNanos(now()) <= 0) {
            List.copyOf(holders).forEach(holder -> holder.lose(Contender.End.TIMED_OUT));
        }
    }

    void tellAll(Consumer<Recipe<?>> news) {
        for (Recipe<?> recipe : List.copyOf(recipes)) {
            if (recipes.contains(recipe)) {
                news.accept(recipe);
            }
        }
    }

    /// Passes `recipe` the events of this znode; a mirror also gets those below it.
    void route(String path, Recipe<?> recipe) {
        List<Recipe<?>> routed = watchers.computeIfAbsent(path, ignored -> new ArrayList<>(1));
        if (!routed.contains(recipe)) {
            routed.add(recipe);
        }
    }

    void unroute(String path, Recipe<?> recipe) {
        List<Recipe<?>> routed = watchers.get(path);
        if (routed != null && routed.remove(recipe) && routed.isEmpty()) {
            watchers.remove(path);
        }
    }

    List<Recipe<?>> routedTo(String path) {
        return List.copyOf(watchers.getOrDefault(path, List.of()));
    }

    boolean hasRoutes() {
        return !watchers.isEmpty();
    }
}
