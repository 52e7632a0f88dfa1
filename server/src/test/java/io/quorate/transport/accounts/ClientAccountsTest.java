package io.quorate.transport.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.metrics.ClientLoad;
import io.quorate.metrics.MergedPathStats.PathRate;
import io.quorate.protocol.client.Request;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ClientAccountsTest {
    private final ClientAccounts accounts = new ClientAccounts();

    @Test
    void clientsBeyondTheBoundShareAnAccountAndThoseThatHaveLeftAreForgotten() {
        for (int i = 0; i < 2 * ClientAccounts.MAX_ACCOUNTS; i++) {
            ClientAccount account = accounts.acquire("digest:" + i);
            account.onConnect();
            accounts.release(account);
        }
        accounts.acquire("digest:7");

        assertThat(accounts.sample(1, Map.of()))
                .hasSize(ClientAccounts.MAX_ACCOUNTS + 1)
                .first()
                .returns(ClientLoad.OTHERS, ClientLoad::client);
        assertThat(accounts.sample(1, Map.of())).extracting(ClientLoad::client).containsExactly("digest:7");
    }

    @Test
    void requestsForManyZnodesCountForTheirSubtree() {
        ClientAccount account = accounts.acquire("a");
        for (int i = 0; i < 200; i++) {
            Request request = new Request.Delete(i % 4 == 0 ? "/app/lock" : "/app/jobs/" + i + "/state", -1);
            account.onRequests(List.of(new Event.ClientRequest(new ConnectionId(1), i, request)), 1, 40);
        }

        assertThat(accounts.sample(2, Map.of()).getFirst().subtrees())
                .containsExactly(new PathRate("/app/jobs", 75), new PathRate("/app/lock", 25));
    }
}
