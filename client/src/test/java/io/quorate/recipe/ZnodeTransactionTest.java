package io.quorate.recipe;

import static io.quorate.model.OpCode.CREATE;
import static io.quorate.model.OpCode.EXISTS;
import static io.quorate.model.OpCode.MULTI;
import static io.quorate.model.OpCode.SET_DATA;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.recipe.TransactionStep.Kind;
import io.quorate.recipe.ZnodeWrite.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The requests of creates and transactions. All stats are newer than the client's last zxid.
final class ZnodeTransactionTest {
    private static final Reply OK = Reply.of(new Response.Empty());
    private static final Reply NO_NODE = Reply.failed(ErrorCode.NO_NODE.code());
    private static final Reply NO_AUTH = Reply.failed(ErrorCode.NO_AUTH.code());
    private static final Reply NODE_EXISTS = Reply.failed(ErrorCode.NODE_EXISTS.code());
    private static final Reply LOST = Reply.failed(Reply.CONNECTION_LOSS);
    private static final Reply ROOT = exists(1, 1);
    private static final byte[] DATA = {1};
    private static final Reply OTHER_DATA = Reply.of(new Response.Data(new byte[] {2}, stat(0, 0)));

    private final ScriptedEnvironment environment = new ScriptedEnvironment();
    private final Recipes recipes = new Recipes(environment, "", Acl.OPEN, 0);
    private int nowMillis;

    @BeforeEach
    void connect() {
        recipes.onConnected(new SessionId(1), 60_000, 0);
    }

    private static Stat stat(int cversion, int children) {
        return new Stat(1, 1, 0, 0, 0, cversion, 0, 0, 0, children, 1);
    }

    private static Reply exists(int cversion, int children) {
        return Reply.of(new Response.StatOnly(stat(cversion, children)));
    }

    private void pass(int millis) {
        nowMillis += millis;
        environment.runUntil(nowMillis);
    }

    private void answer(Reply... replies) {
        for (Reply reply : replies) {
            while (environment.unanswered.isEmpty()) {
                pass(1);
            }
            environment.unanswered.remove().accept(reply);
        }
    }

    /// Lets all requests succeed, and returns those since the last call.
    private List<OpCode> succeed() {
        while (!environment.unanswered.isEmpty()) {
            answer(exists(0, 0));
        }
        List<OpCode> sent = environment.requests.stream().map(Request::op).toList();
        environment.requests.clear();
        return sent;
    }

    private Recipe<Outcome> create(String path) {
        return recipes.write(null, path, null, DATA);
    }

    private Recipe<Outcome> commit(Kind kind, String prefix, int steps) {
        return recipes.commit(
                null,
                IntStream.range(0, steps)
                        .mapToObj(i -> new TransactionStep(kind, prefix + i, DATA, -1))
                        .toList());
    }

    @Test
    void aCreateIsOneRequestUnlessItFollowsAPause() {
        create("/a/first");
        assertThat(succeed()).containsExactly(EXISTS, CREATE);

        Recipe<Outcome> created = create("/a/second");
        assertThat(succeed()).containsExactly(CREATE);
        assertThat(created.result()).isCompletedWithValue(Outcome.WRITTEN);

        Recipe<Outcome> rejected = create("/a/second");
        answer(NODE_EXISTS);
        assertThat(succeed()).containsExactly(CREATE);
        assertThat(rejected.result()).isCompletedWithValue(Outcome.CONFLICT);

        pass(101);
        create("/a/third");
        assertThat(succeed()).containsExactly(EXISTS, CREATE);

        connect();
        create("/a/fourth");
        assertThat(succeed()).containsExactly(EXISTS, CREATE);
    }

    @ParameterizedTest
    @EnumSource
    void aTransactionIsOneMultiUnlessItFollowsAPause(Kind kind) {
        commit(kind, "/a/first-", 100);
        assertThat(succeed()).containsExactly(EXISTS, MULTI);

        commit(kind, "/b/second-", 100);
        assertThat(succeed()).containsExactly(MULTI);
    }

    @Test
    void aBusyClientReadsOneParentEachSecondAndManyAtMostTenTimes() {
        for (int i = 0; i < 1000; i++) {
            create("/a/" + i);
            answerAllAndPass();
        }
        assertThat(Collections.frequency(succeed(), EXISTS)).isEqualTo(2);

        for (int i = 0; i < 1000; i++) {
            create("/" + i + "/a");
            answerAllAndPass();
        }
        assertThat(Collections.frequency(succeed(), EXISTS)).isEqualTo(20);
    }

    private void answerAllAndPass() {
        while (!environment.unanswered.isEmpty()) {
            answer(exists(0, 0));
        }
        pass(2);
    }

    @Test
    void aClientThatKeepsSettingNewZnodesStopsSendingWritesThatFail() {
        commit(Kind.SET, "/old", 1);
        succeed();
        for (int i = 0; i < 2; i++) {
            commit(Kind.SET, "/new" + i, 1);
            answer(NO_NODE, NO_NODE);
            assertThat(succeed()).containsExactly(SET_DATA, EXISTS, EXISTS, CREATE);
        }

        commit(Kind.SET, "/newer", 1);
        answer(NO_NODE);
        assertThat(succeed()).containsExactly(EXISTS, EXISTS, CREATE);

        commit(Kind.SET, "/old", 1);
        succeed();
        commit(Kind.SET, "/old", 1);
        assertThat(succeed()).containsExactly(SET_DATA);
    }

    /// The parent has lost children before, so only its stat from the first create is a proof.
    @Test
    void aLostCreateIsRepeatedOnlyIfItsParentHasLostNoChild() {
        create("/a/first");
        answer(exists(10, 2), OK);

        Recipe<Outcome> repeated = create("/a/b");
        answer(LOST, NO_NODE, NO_NODE, exists(13, 5), ROOT, OK);
        assertThat(repeated.result()).isCompletedWithValue(Outcome.WRITTEN);

        Recipe<Outcome> inDoubt = create("/a/c");
        answer(LOST, NO_NODE, NO_NODE, exists(16, 6), ROOT);
        assertThat(inDoubt.result()).isCompletedWithValue(Outcome.UNKNOWN);
    }

    @Test
    void aLostCreateIsInConflictWithOtherData() {
        Recipe<Outcome> write = create("/a/b");
        answer(exists(10, 2), LOST, OK, OTHER_DATA, exists(11, 3), ROOT, NODE_EXISTS);

        assertThat(write.result()).isCompletedWithValue(Outcome.CONFLICT);
    }

    /// Another client creates `/a` just before the root is read, so the root shows nothing of what happens below.
    @Test
    void aRepeatedCreateIsJudgedByItsOwnAncestor() {
        Recipe<Outcome> write = create("/a/b");
        answer(NO_NODE, NO_NODE, NO_NODE, ROOT, LOST);
        answer(NO_NODE, NO_NODE, NO_NODE, ROOT);
        answer(new Reply(ErrorCode.NODE_EXISTS.code(), null, 0), NO_NODE, exists(0, 0), ROOT);

        // The repeat is applied, and then another client deletes the znode and creates it again.
        answer(LOST, OK, OTHER_DATA, exists(3, 1), ROOT);

        assertThat(write.result()).isCompletedWithValue(Outcome.UNKNOWN);
    }

    @Test
    void aCreateNeedsNoPermissionToFindThatTheZnodeExists() {
        Recipe<Outcome> existing = create("/a/b");
        answer(exists(1, 1), NO_AUTH, OK, exists(0, 0));
        assertThat(existing.result()).isCompletedWithValue(Outcome.CONFLICT);

        Recipe<Outcome> missing = create("/a/c");
        answer(NO_AUTH, OK, NO_NODE);
        assertThat(missing.result().exceptionNow())
                .isInstanceOfSatisfying(
                        RecipeFailure.class,
                        failure -> assertThat(failure.code()).isEqualTo(NO_AUTH.code()));
    }
}
