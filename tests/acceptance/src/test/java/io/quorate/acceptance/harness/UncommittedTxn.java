package io.quorate.acceptance.harness;

import io.quorate.harness.Eventually;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;

/// Leaves a txn in the leader's log that no other server has.
public final class UncommittedTxn {
    public static final String PATH = "/ghost";

    private UncommittedTxn() {}

    /// Afterwards the leader is dead, and the other servers serve in a new epoch that has no txns yet.
    ///
    /// @param ensemble running as processes with `leaderTimeoutMillis=0`; otherwise the leader may step down before
    /// it gets the write
    public static void leaveAtLeader(Ensemble ensemble) {
        Member leader = ensemble.leader();
        List<Member> others = ensemble.followers();
        try (StockClient client = StockClient.connect(leader)) {
            // The leader logs the next proposal, but gets no ACK.
            others.forEach(Member::freeze);
            client.zk().create(PATH, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, (_, _, _, _) -> {}, null);
            Eventually.holds(
                    "the leader has logged the txn",
                    () -> leader.data().logs().stream().anyMatch(UncommittedTxn::isIn));
            leader.kill();
            // The proposal is still in the followers' socket buffers, and is lost with them.
            others.forEach(Member::kill);
        }
        ensemble.members().forEach(Member::embed);
        others.forEach(Member::start);
        ensemble.awaitServing();
    }

    private static boolean isIn(Path log) {
        return new String(DataFiles.content(log), StandardCharsets.ISO_8859_1).contains(PATH);
    }
}
