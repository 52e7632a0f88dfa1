package io.quorate.replica.state;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.operation.MemoryLimit;
import io.quorate.replica.MemoryUse;
import io.quorate.replica.Settings;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.Configurations;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The memory limit of the ensemble, and how this server's tree has approached it.
public final class TreeMemory {
    /// A large write is refused below the limit. The tree then counts as full for this long.
    private static final long FULL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final int MARKS_PER_LIMIT = 16;

    private record Mark(long bytes, Zxid zxid) {}

    private final ServerId self;
    private final long ownBytes;
    private final History history;
    private final Membership membership;
    private final Members members;
    private final ReplicaClock clock;

    /// The smallest limit, and what it was computed from.
    private MemoryLimit limit = MemoryLimit.NONE;

    private @Nullable ServerId limitingServer;
    private boolean limitsDiffer;
    private @Nullable Configurations configurations;
    private Map<ServerId, Long> reported = Map.of();

    private long refusedWrites;
    private long lastRefusalNanos;

    /// A delete that takes the tree below this size ends that time early.
    private long fullAboveBytes;

    /// Two earlier sizes of the tree, at least one step apart unless the tree has shrunk.
    private Mark older = new Mark(0, Zxid.ZERO);

    private Mark newer = older;

    TreeMemory(Settings settings, History history, Membership membership, Members members, ReplicaClock clock) {
        self = settings.self();
        ownBytes = settings.guards().memoryLimitBytes();
        this.history = history;
        this.membership = membership;
        this.members = members;
        this.clock = clock;
    }

    /// The smallest limit of all members, including those that are away.
    @SuppressWarnings("ReferenceEquality") // both are immutable, and are replaced when they change
    public MemoryLimit limit() {
        if (configurations != membership.configurations() || reported != members.memoryLimits()) {
            findSmallestLimit();
        }
        return limit;
    }

    private void findSmallestLimit() {
        configurations = membership.configurations();
        reported = members.memoryLimits();
        Map<ServerId, Long> limits = new TreeMap<>(reported);
        limits.keySet().removeIf(server -> membership.configurations().member(server) == null);
        limits.put(self, ownBytes);
        limit = MemoryLimit.NONE;
        limitingServer = null;
        limitsDiffer = limits.values().stream().distinct().count() > 1;
        limits.forEach((server, bytes) -> {
            if (bytes > 0 && bytes < limit.bytes()) {
                limit = new MemoryLimit(bytes);
                limitingServer = server;
            }
        });
    }

    /// The member with the smallest limit; null if no member has one.
    public @Nullable ServerId limitingServer() {
        MemoryLimit unused = limit();
        return limitingServer;
    }

    /// Counts a write that this server has refused as the leader.
    public void onWriteRefused() {
        refusedWrites++;
        lastRefusalNanos = clock.nowNanos();
        fullAboveBytes = Math.min(history.tree().memoryBytes(), limit.bytes()) - limit.bytes() / 64;
    }

    /// Follows the size of the tree, to know since when it has been growing.
    public void onTick() {
        Tree tree = history.tree();
        long bytes = tree.memoryBytes();
        long stepBytes = limit().bytes() / MARKS_PER_LIMIT;
        if (bytes - newer.bytes >= stepBytes) {
            older = newer;
            newer = new Mark(bytes, tree.zxid());
        } else if (bytes < older.bytes) {
            newer = new Mark(bytes, tree.zxid());
            older = newer;
        }
    }

    public MemoryUse use(MemoryUse.Clients clients) {
        long bytes = history.tree().memoryBytes();
        long limitBytes = limit().bytes();
        boolean justRefused =
                refusedWrites > 0 && clock.nowNanos() - lastRefusalNanos < FULL_NANOS && bytes >= fullAboveBytes;
        return new MemoryUse(
                bytes,
                limitingServer == null ? 0 : limitBytes,
                limitsDiffer ? limitingServer : null,
                bytes >= limitBytes || justRefused,
                refusedWrites,
                older.zxid,
                clients);
    }
}
