package io.quorate.benchmark.etcd;

import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.Load;
import io.quorate.benchmark.load.LoadFailure;
import io.quorate.benchmark.load.Znodes;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/// The keys of one measurement.
///
/// @param members with the leader last
/// @param prefix of all keys of the measurement
/// @param initial the keys that exist before it; at least one
public record EtcdKeys(List<Endpoint> members, String prefix, List<String> initial) {
    private static final int IN_FLIGHT = 200;

    /// Returns when all members have the initial keys.
    public void create() throws LoadFailure {
        call("setting up", members.getLast(), initial.stream().map(key -> EtcdCall.put(key, Znodes.content(key))));
        for (Endpoint member : members) {
            call("setting up", member, Stream.of(EtcdCall.get(initial.getFirst(), false)));
        }
    }

    /// Deletes the keys and all history, and shrinks the members' files, so that each measurement finds the same
    /// state. Fails if the number of keys is wrong.
    ///
    /// @param created the number of keys that the measurement has added
    public void delete(long created) throws LoadFailure {
        var revision = new AtomicLong();
        long count = initial.size() + created;
        Endpoint leader = members.getLast();
        call("deleting " + count + " keys", leader, Stream.of(EtcdCall.deleteAll(prefix, count, revision::set)));
        call("compacting", leader, Stream.of(EtcdCall.compact(revision.get())));
        for (Endpoint member : members) {
            call("defragmenting", member, Stream.of(EtcdCall.defragment()));
        }
    }

    private static void call(String what, Endpoint member, Stream<EtcdCall> calls) throws LoadFailure {
        try (EtcdLoad client = EtcdLoad.connect(List.of(member), 1, 1)) {
            client.run(List.of(calls.iterator()), IN_FLIGHT, Load.UNTIL_EXHAUSTED)
                    .requireNoErrors("errors of etcd while " + what);
        }
    }
}
