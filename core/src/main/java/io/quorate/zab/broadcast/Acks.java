package io.quorate.zab.broadcast;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The last zxid that each server has acknowledged in the leader's epoch. Servers acknowledge in order, so one
/// zxid per server is enough. Non-voters are tracked too, because a reconfiguration may make them voters.
public final class Acks {
    private final Map<ServerId, Zxid> durable = new HashMap<>();

    /// The configuration for which `quorumZxid` is cached, as {@link #heldByQuorum} runs after every event. It
    /// is reset when a server's ACK passes the cached zxid.
    private @Nullable EnsembleConfig countedFor;

    private Zxid held = Zxid.UNKNOWN;

    /// Records that `server` has flushed all txns up to `zxid`.
    public void acknowledged(ServerId server, Zxid zxid) {
        Zxid before = durable.get(server);
        if (before == null || zxid.isAfter(before)) {
            durable.put(server, zxid);
            if (before == null || (before.isAtMost(held) && zxid.isAfter(held))) {
                countedFor = null;
            }
        }
    }

    public void forget(ServerId server) {
        durable.remove(server);
        countedFor = null;
    }

    /// The last zxid that `server` has acknowledged; {@link Zxid#UNKNOWN} if there is none.
    public Zxid of(ServerId server) {
        return durable.getOrDefault(server, Zxid.UNKNOWN);
    }

    /// The last zxid that a quorum of `config` has acknowledged; {@link Zxid#UNKNOWN} if there is none.
    @SuppressWarnings("ReferenceEquality") // an equal but different instance only causes a recount
    public Zxid heldByQuorum(EnsembleConfig config) {
        if (config != countedFor) {
            held = count(config);
            countedFor = config;
        }
        return held;
    }

    private Zxid count(EnsembleConfig config) {
        List<Map.Entry<ServerId, Zxid>> farthestFirst = new ArrayList<>(durable.size());
        for (Map.Entry<ServerId, Zxid> entry : durable.entrySet()) {
            if (config.isVoter(entry.getKey())) {
                farthestFirst.add(entry);
            }
        }
        farthestFirst.sort((a, b) -> b.getValue().compareTo(a.getValue()));
        if (config.groups() == null) {
            int majority = config.majority();
            return farthestFirst.size() < majority
                    ? Zxid.UNKNOWN
                    : farthestFirst.get(majority - 1).getValue();
        }
        List<ServerId> holders = new ArrayList<>();
        for (Map.Entry<ServerId, Zxid> entry : farthestFirst) {
            holders.add(entry.getKey());
            if (config.isQuorum(holders)) {
                return entry.getValue();
            }
        }
        return Zxid.UNKNOWN;
    }
}
