package io.quorate.runtime.membership;

import static io.quorate.runtime.membership.StopDecision.LEAVE;
import static io.quorate.runtime.membership.StopDecision.STOP;
import static io.quorate.runtime.membership.StopDecision.WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Lists of servers are written as digits. The servers 4 and 5 are temporary.
final class StopDecisionTest {
    private static List<ServerId> ids(String digits) {
        return digits.chars().mapToObj(digit -> new ServerId(digit - '0')).toList();
    }

    private static StopDecision decide(int self, String voters, String inSync, String stopping) {
        SortedMap<ServerId, Member> members = new TreeMap<>();
        ids(voters).forEach(id -> members.put(id, new Member(id, "h" + id, 1, 2, Member.Role.PARTICIPANT, null)));
        return StopDecision.of(
                new EnsembleConfig(members, 1), ids(inSync), ids(stopping), new ServerId(self), self > 3);
    }

    @Test
    void aVoterWaitsWhileTheQuorumNeedsIt() {
        assertThat(decide(3, "123", "123", "3")).isEqualTo(STOP);
        assertThat(decide(3, "123", "23", "3")).isEqualTo(WAIT);
        assertThat(decide(3, "123", "12", "3")).isEqualTo(STOP);
        assertThat(decide(3, "12345", "2345", "3")).isEqualTo(STOP);
    }

    @Test
    void ofTwoVotersThatAreStoppedTogetherTheLaterOneWaits() {
        assertThat(decide(3, "123", "123", "32")).isEqualTo(STOP);
        assertThat(decide(2, "123", "123", "32")).isEqualTo(WAIT);
    }

    @Test
    void noVoterWaitsIfNoneCanEverBeSpared() {
        assertThat(decide(2, "12", "12", "2")).isEqualTo(STOP);
    }

    @Test
    void aTemporaryVoterLeavesIfTheOthersAreAQuorumOfTheirOwn() {
        assertThat(decide(5, "12345", "2345", "54")).isEqualTo(LEAVE);
        assertThat(decide(4, "12345", "2345", "54")).isEqualTo(WAIT);
        assertThat(decide(4, "1234", "234", "54")).isEqualTo(LEAVE);
        assertThat(decide(4, "12345", "245", "4")).isEqualTo(WAIT);
    }

    @Test
    void aServerWithSeveralZnodesTakesItsLastPlaceAndOthersCountItsFirst() {
        List<String> names = List.of(
                "stopping-3-0000000007", "config", "stopping-2-0000000006", "stopping-3-0000000005", "stopping-x");
        assertThat(StopQueue.order(names, new ServerId(3))).isEqualTo(ids("23"));
        assertThat(StopQueue.order(names, new ServerId(2))).isEqualTo(ids("32"));
        assertThat(StopQueue.order(names, new ServerId(1))).isEqualTo(ids("321"));
    }

    @Test
    void aPersistentZnodeIsNotInTheQueue() {
        List<String> names = List.of("stopping-1-0000000000", "stopping-2-0000000001", "stopping-3-0000000002");
        Tree tree = with(Tree.initial(), new Txn.CreateSession(10_000));
        for (int i = 0; i < 2; i++) {
            String path = "/zookeeper/" + names.get(i);
            tree = with(tree, new Txn.Create(OpCode.CREATE, path, new byte[0], Acl.READ_ONLY, i == 1, i + 1, 0));
        }
        assertThat(StopQueue.withoutPersistent(names, tree)).isEqualTo(names.subList(1, 3));
    }

    private static Tree with(Tree tree, Txn txn) {
        return tree.apply(new TxnHeader(new SessionId(1), 0, tree.zxid().next(), 0), txn)
                .tree();
    }
}
