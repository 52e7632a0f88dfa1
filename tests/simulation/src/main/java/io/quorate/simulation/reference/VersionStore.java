package io.quorate.simulation.reference;

import io.quorate.model.SessionId;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Stores every version of the znodes, sessions and ephemeral owners, by zxid.
final class VersionStore implements Znodes {
    /// The effects of one txn.
    record Step(List<Change> changes, List<String> touched) {}

    // Never iterated, so hash order cannot affect a run.
    private final Map<String, Versions<ZnodeVersion>> znodes = new HashMap<>();
    private final Map<SessionId, Versions<List<String>>> ephemerals = new HashMap<>();
    private final Map<Long, Step> steps = new HashMap<>();
    final Map<SessionId, Long> ends = new HashMap<>();
    final Versions<List<String>> containers = new Versions<>();
    final Versions<List<String>> ttls = new Versions<>();
    final Versions<SortedMap<SessionId, Integer>> sessions = new Versions<>();
    final Versions<Long> digests = new Versions<>();

    private final List<Change> changes = new ArrayList<>();
    private final Set<String> touched = new LinkedHashSet<>();
    private long zxid;
    private long digest;

    /// Creates the initial state at `zxid`.
    VersionStore(long zxid, Iterable<ZnodeVersion> entries, SortedMap<SessionId, Integer> sessionTimeouts) {
        this.zxid = zxid;
        entries.forEach(entry -> put(entry.path(), entry));
        digests.set(zxid, digest);
        sessions.set(zxid, sessionTimeouts);
    }

    void commit(TxnHeader header, Txn txn) {
        zxid = header.zxid().value();
        changes.clear();
        touched.clear();
        new TxnApplication(this, header).apply(txn);
        digests.set(zxid, digest);
        steps.put(zxid, new Step(List.copyOf(changes), List.copyOf(touched)));
    }

    @Override
    public @Nullable ZnodeVersion find(String path) {
        return find(path, zxid);
    }

    @Override
    public void put(String path, @Nullable ZnodeVersion entry) {
        ZnodeVersion before = find(path);
        znodes.computeIfAbsent(path, _ -> new Versions<>()).set(zxid, entry);
        touched.add(path);
        if (before != null) {
            digest -= before.digest();
            if (entry == null) {
                index(before, false);
            }
        }
        if (entry != null) {
            digest += entry.digest();
            if (before == null) {
                index(entry, true);
            }
        }
    }

    /// The owner of a znode never changes.
    private void index(ZnodeVersion entry, boolean there) {
        if (entry.isContainer()) {
            index(containers, entry.path(), there);
        } else if (entry.hasTtl()) {
            index(ttls, entry.path(), there);
        } else if (entry.isEphemeral()) {
            SessionId owner = new SessionId(entry.stat().ephemeralOwner());
            index(ephemerals.computeIfAbsent(owner, _ -> new Versions<>()), entry.path(), there);
        }
    }

    private void index(Versions<List<String>> names, String path, boolean there) {
        List<String> now = names.at(zxid, List.of());
        names.set(zxid, there ? SortedNames.with(now, path) : SortedNames.without(now, path));
    }

    @Override
    public List<String> ephemeralsOf(SessionId session) {
        return ephemeralsOf(session, zxid);
    }

    @Override
    public void putSession(SessionId session, @Nullable Integer timeoutMillis) {
        SortedMap<SessionId, Integer> now = new TreeMap<>(sessions.at(zxid, Collections.emptySortedMap()));
        if (timeoutMillis == null) {
            now.remove(session);
            ends.put(session, zxid);
        } else {
            now.put(session, timeoutMillis);
        }
        sessions.set(zxid, Collections.unmodifiableSortedMap(now));
    }

    @Override
    public void changed(Change change) {
        changes.add(change);
    }

    @Nullable
    ZnodeVersion find(String path, long at) {
        Versions<ZnodeVersion> versions = znodes.get(path);
        return versions == null ? null : versions.at(at);
    }

    List<String> ephemeralsOf(SessionId session, long at) {
        Versions<List<String>> versions = ephemerals.get(session);
        return versions == null ? List.of() : versions.at(at, List.of());
    }

    /// Null if no txn has this zxid.
    @Nullable
    Step step(long at) {
        return steps.get(at);
    }
}
