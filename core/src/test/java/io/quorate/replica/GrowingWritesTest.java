package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.protocol.client.Request;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Small requests in flight must not become an unbounded backlog of large txns.
class GrowingWritesTest {
    private static final int LOGIN_BYTES = 10_000;
    private static final int MAX_BACKLOG_BYTES = 100_000;

    private final LockstepEnsemble ensemble = new LockstepEnsemble(3);

    @Test
    void writesThatLoginsEnlargeAreRejectedOnlyWhileTooManyTxnsAreUncommitted() {
        ensemble.maxBacklogBytes = MAX_BACKLOG_BYTES;
        TestClient client = ensemble.beginWithClientAt(1);
        byte[] login = ("a".repeat(LOGIN_BYTES) + ":secret").getBytes(StandardCharsets.UTF_8);
        assertThat(ensemble.errorOf(client, new Request.Auth(0, "digest", login)))
                .isEqualTo(ErrorCode.OK);
        Request setAcl = new Request.SetAcl("/", List.of(new Acl(Acl.ALL, new Identity("auth", ""))), -1);
        client.read();

        for (int i = 0; i < 100; i++) {
            client.send(setAcl);
        }
        client.setData("/");
        // The leader proposes all writes before a sync at once.
        client.sync();
        ensemble.pass(500);

        assertThat(client.read())
                .hasSize(102)
                .contains("SET_DATA /: OK")
                .anyMatch(line -> line.endsWith("BAD_ARGUMENTS"));
        assertThat(ensemble.errorOf(client, setAcl)).isEqualTo(ErrorCode.OK);
    }
}
