package io.quorate.acceptance.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Member;
import io.quorate.harness.Eventually;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// Compares the tree digests that servers remember.
public final class Digests {
    /// A server records its digest at each zxid that is a multiple of this.
    public static final int TXNS_PER_DIGEST = 128;

    private Digests() {}

    /// The newest zxid for which any of the servers has a digest.
    public static long newestZxid(Collection<Member> servers) {
        return read(servers).keySet().stream().reduce(0L, Math::max);
    }

    /// Blocks until all servers have a digest for one zxid after `since`. Asserts that they differ at no zxid.
    public static void assertEqual(Collection<Member> servers, long since) {
        Map<Long, List<Long>> found = Eventually.yields("all servers have a digest for one zxid", () -> {
            NavigableMap<Long, List<Long>> byZxid = read(servers);
            boolean common =
                    byZxid.tailMap(since, false).values().stream().anyMatch(all -> all.size() == servers.size());
            return common ? Optional.of(byZxid) : Optional.empty();
        });
        found.forEach((zxid, all) -> assertThat(all).as("digests at 0x%x", zxid).containsOnly(all.getFirst()));
    }

    private static NavigableMap<Long, List<Long>> read(Collection<Member> servers) {
        var byZxid = new TreeMap<Long, List<Long>>();
        for (Member server : servers) {
            Eventually.yields(server + " reports its digests", () -> Optional.of(server.digests()))
                    .forEach((zxid, digest) ->
                            byZxid.computeIfAbsent(zxid, _ -> new ArrayList<>()).add(digest));
        }
        return byZxid;
    }
}
