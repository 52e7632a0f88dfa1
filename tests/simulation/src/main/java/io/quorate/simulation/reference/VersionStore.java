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
    private final Map<SessionId, Versions<SortedNames>> ephemerals = new HashMap<>();
    private final Map<SessionId, Long> ends = new HashMap<>();
    private final Versions<SortedNames> containers = new Versions<>();
    private final Versions<SortedNames> ttls = new Versions<>();
    private final Versions<SortedMap<SessionId, Integer>> sessions = new Versions<>();
    private final Versions<Long> digests = new Versions<>();
    private final Versions<Step> steps = new Versions<>();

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
        steps.set(zxid, new Step(List.copyOf(changes), List.copyOf(touched)));
    }

    @Override
    public @Nullable ZnodeVersion find(String path) {
        Versions<ZnodeVersion> versions = znodes.get(path);
        return versions == null ? null : versions.latest();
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

    private void index(Versions<SortedNames> names, String path, boolean there) {
        SortedNames now = orNone(names.latest());
        names.set(zxid, there ? now.with(path) : now.without(path));
    }

    @Override
    public List<String> ephemeralsOf(SessionId session) {
        return ephemeralsOf(session, zxid);
    }

    @Override
    public boolean hasSession(SessionId session) {
        return sessionsAt(zxid).containsKey(session);
    }

    @Override
    public void putSession(SessionId session, @Nullable Integer timeoutMillis) {
        SortedMap<SessionId, Integer> now = new TreeMap<>(sessionsAt(zxid));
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
        Versions<SortedNames> versions = ephemerals.get(session);
        return versions == null ? List.of() : orNone(versions.at(at)).sorted();
    }

    List<String> containersAt(long at) {
        return orNone(containers.at(at)).sorted();
    }

    List<String> ttlsAt(long at) {
        return orNone(ttls.at(at)).sorted();
    }

    private static SortedNames orNone(@Nullable SortedNames names) {
        return names == null ? SortedNames.NONE : names;
    }

    SortedMap<SessionId, Integer> sessionsAt(long at) {
        SortedMap<SessionId, Integer> found = sessions.at(at);
        return found == null ? Collections.emptySortedMap() : found;
    }

    boolean hasEnded(SessionId session, long at) {
        Long end = ends.get(session);
        return end != null && end <= at;
    }

    long digestAt(long at) {
        Long found = digests.at(at);
        return found == null ? 0 : found;
    }

    /// Null if no txn has this zxid.
    @Nullable
    Step step(long at) {
        return steps.exactly(at);
    }
}
