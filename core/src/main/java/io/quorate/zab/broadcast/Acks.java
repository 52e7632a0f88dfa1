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

    /// The configuration for which `quorumZxid` is cached, as {@link #ackedByQuorum} runs after every event. It
    /// is reset when a server's ACK passes the cached zxid.
    private @Nullable EnsembleConfig cachedConfig;

    private Zxid quorumZxid = Zxid.UNKNOWN;

    /// Records that `server` has flushed all txns up to `zxid`.
    public void onAck(ServerId server, Zxid zxid) {
        Zxid before = durable.get(server);
        if (before == null || zxid.isAfter(before)) {
            durable.put(server, zxid);
            if (before == null || (before.isAtMost(quorumZxid) && zxid.isAfter(quorumZxid))) {
                cachedConfig = null;
            }
        }
    }

    public void remove(ServerId server) {
        durable.remove(server);
        cachedConfig = null;
    }

    /// The last zxid that `server` has acknowledged; {@link Zxid#UNKNOWN} if there is none.
    public Zxid of(ServerId server) {
        return durable.getOrDefault(server, Zxid.UNKNOWN);
    }

    /// The last zxid that a quorum of `config` has acknowledged; {@link Zxid#UNKNOWN} if there is none.
    @SuppressWarnings("ReferenceEquality") // an equal but different instance only causes a recount
    public Zxid ackedByQuorum(EnsembleConfig config) {
        if (config != cachedConfig) {
            quorumZxid = count(config);
            cachedConfig = config;
        }
        return quorumZxid;
    }

    private Zxid count(EnsembleConfig config) {
        List<Map.Entry<ServerId, Zxid>> highestFirst = new ArrayList<>(durable.size());
        for (Map.Entry<ServerId, Zxid> entry : durable.entrySet()) {
            if (config.isVoter(entry.getKey())) {
                highestFirst.add(entry);
            }
        }
        highestFirst.sort((a, b) -> b.getValue().compareTo(a.getValue()));
        if (config.groups() == null) {
            int majority = config.majority();
            return highestFirst.size() < majority
                    ? Zxid.UNKNOWN
                    : highestFirst.get(majority - 1).getValue();
        }
        List<ServerId> servers = new ArrayList<>();
        for (Map.Entry<ServerId, Zxid> entry : highestFirst) {
            servers.add(entry.getKey());
            if (config.isQuorum(servers)) {
                return entry.getValue();
            }
        }
        return Zxid.UNKNOWN;
    }
}
