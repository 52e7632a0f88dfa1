package io.quorate.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.SessionId;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Response;
import org.junit.jupiter.api.Test;

final class ZnodeWriteTest {
    private static final Reply NO_NODE = Reply.failed(ErrorCode.NO_NODE.code());
    private static final Reply LOST = Reply.failed(Reply.CONNECTION_LOSS);

    private final ScriptedEnvironment environment = new ScriptedEnvironment();
    private final Recipes recipes = new Recipes(environment, "", Acl.OPEN, 0);
    private int nowMillis;

    private static Stat stat(int cversion, int children) {
        return new Stat(1, 1, 0, 0, 0, cversion, 0, 0, 0, children, 1);
    }

    private static Reply exists(int cversion, int children) {
        return Reply.of(new Response.StatOnly(stat(cversion, children)));
    }

    private void answer(Reply... replies) {
        for (Reply reply : replies) {
            while (environment.unanswered.isEmpty()) {
                environment.runUntil(++nowMillis);
            }
            environment.unanswered.remove().accept(reply);
        }
    }

    /// Another client creates `/a` just before the root is read, so the root shows nothing of what happens below.
    @Test
    void aRepeatedCreateIsJudgedByItsOwnAncestor() {
        recipes.onConnected(new SessionId(1), 60_000, 0);
        ZnodeWrite write = recipes.write(null, "/a/b", null, new byte[] {1});
        Reply root = exists(1, 1);
        answer(NO_NODE, root, LOST);
        answer(NO_NODE, NO_NODE, root);

        // The repeat is applied, and then another client deletes the znode and creates it again.
        answer(exists(0, 0), LOST);
        answer(Reply.of(new Response.Empty()), Reply.of(new Response.Data(new byte[] {2}, stat(0, 0))));
        answer("/".equals(environment.requests.getLast().path()) ? root : exists(3, 1));

        assertThat(write.result()).isCompletedWithValue(ZnodeWrite.Outcome.UNKNOWN);
    }
}
