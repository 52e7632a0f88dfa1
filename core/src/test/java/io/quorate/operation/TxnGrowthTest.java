package io.quorate.operation;

import static io.quorate.operation.InMemoryServer.ALICE;
import static io.quorate.operation.InMemoryServer.LOCALHOST;
import static io.quorate.operation.InMemoryServer.grant;
import static io.quorate.protocol.client.Requests.multi;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.txn.Txn;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A request whose txn would be too large is rejected before that txn is built.
class TxnGrowthTest {
    private static final Identity AUTH = new Identity("auth", "");
    private static final List<Acl> CREATOR = List.of(grant(Acl.ALL, AUTH));

    private final InMemoryServer service = new InMemoryServer();

    private void logIn(int times) {
        service.as(IntStream.range(0, times)
                .mapToObj(i -> new Identity("digest", "user" + i + ":hash"))
                .toArray(Identity[]::new));
    }

    private static Request create(String path, List<Acl> acl) {
        return new Request.Create(OpCode.CREATE, path, new byte[0], List.copyOf(acl), 0, 0);
    }

    private static Request creates(int count) {
        return multi(IntStream.range(0, count)
                .mapToObj(i -> create("/n" + i, CREATOR))
                .toArray(Request[]::new));
    }

    private void assertIsRejectedCheaply(int maxTxnBytes, Request request) {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        Txn txn = service.prepareWithin(maxTxnBytes, request);
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        assertThat(txn).isEqualTo(new Txn.Failed(ErrorCode.MARSHALLING_ERROR));
        assertThat(allocated).isLessThan(4 << 20);
    }

    @Test
    void manyLoginsTimesManyCreates() {
        logIn(1000);
        assertIsRejectedCheaply(WriteContext.DEFAULT_MAX_TXN_BYTES, creates(1000));
    }

    @Test
    void manyLoginsTimesManyEntriesOfOneAcl() {
        logIn(1000);
        List<Acl> acl = IntStream.range(0, 1000).mapToObj(i -> grant(i, AUTH)).toList();
        assertIsRejectedCheaply(WriteContext.DEFAULT_MAX_TXN_BYTES, create("/a", acl));
        assertIsRejectedCheaply(WriteContext.DEFAULT_MAX_TXN_BYTES, new Request.SetAcl("/", List.copyOf(acl), -1));
    }

    @Test
    void manySubtreesThatEachFitIntoATxn() {
        Request[] removals = new Request[200];
        for (int i = 0; i < removals.length; i++) {
            service.create("/" + i);
            for (int child = 0; child < 100; child++) {
                service.create("/" + i + "/" + child);
            }
            removals[i] = new Request.RemoveRecursive("/" + i, -1);
        }
        assertIsRejectedCheaply(5000, multi(removals));
    }

    @Test
    void aTxnThatJustFitsIsAccepted() {
        service.as(LOCALHOST, ALICE, new Identity("digest", "b\u00f6b:hash"));
        List<Acl> repeated =
                IntStream.range(0, 100).mapToObj(_ -> grant(Acl.ALL, AUTH)).toList();
        for (Request request : List.of(creates(100), create("/a", repeated))) {
            Txn txn = service.prepare(request);
            assertThat(txn).isNotInstanceOf(Txn.Failed.class);
            assertThat(service.prepareWithin(TxnSize.of(txn), request)).isInstanceOf(txn.getClass());
        }
    }
}
