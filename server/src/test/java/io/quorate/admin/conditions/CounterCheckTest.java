package io.quorate.admin.conditions;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.tree.Tree;
import org.junit.jupiter.api.Test;

final class CounterCheckTest {
    private static final int HALF = 1 << 30;
    private static final long SECOND = 1_000_000_000;

    private Tree tree = Tree.initial().withConfig("", 0, 0).seal();
    private final CounterCheck check = new CounterCheck(() -> tree);

    private void apply(Txn txn) {
        tree = tree.apply(new TxnHeader(new SessionId(1), 0, tree.zxid().next(), 0), txn)
                .tree()
                .seal();
    }

    private void create(String path, int parentCounter) {
        apply(new Txn.Create(OpCode.CREATE, path, null, Acl.OPEN, false, parentCounter, 0));
    }

    private void setVersion(String path, int version) {
        apply(new Txn.SetData(OpCode.SET_DATA, path, null, version));
    }

    private String at(long nanos) {
        check.sample(nanos);
        return check.evaluate().stream().map(Condition::description).findFirst().orElse("");
    }

    @Test
    void itBeginsHalfwayWithTheNextSearch() {
        create("/a", HALF - 1);
        assertThat(at(0)).isEmpty();
        create("/b", HALF);
        assertThat(at(1)).isEmpty();
        assertThat(at(SECOND)).contains("50 %", "The sequence counter of / is 1,073,741,824.");
        create("/c", HALF + 1);
        assertThat(at(SECOND)).contains("1,073,741,825");
    }

    @Test
    void theHighestAreNamedAndTheNextFollowsAtOnce() {
        for (int i = 1; i <= 5; i++) {
            create("/" + i, -1);
            setVersion("/" + i, HALF + i);
        }
        setVersion("/2", Integer.MIN_VALUE);
        apply(new Txn.SetAcl("/1", Acl.OPEN, HALF + 9));
        assertThat(at(0)).contains("100 %", "The version of /2 is -2,147,483,648. Also high: /1, /5.");
        setVersion("/2", 0);
        assertThat(at(0)).endsWith("The ACL version of /1 is 1,073,741,833. Also high: /5, /4.");
    }
}
