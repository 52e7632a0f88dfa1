package io.quorate.runtime.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.protocol.client.Request;
import io.quorate.replica.Effect;
import io.quorate.tree.TxnResult;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// The lines must have ZooKeeper's format, because programs parse them.
final class AuditEntriesTest {
    private static final byte[] NO_DATA = {};

    private static List<String> lines(Request request, ErrorCode error, @Nullable TxnResult result) {
        return AuditEntries.of(new Effect.RequestCompleted(
                new SessionId(0xada), List.of("127.0.0.1", "ada"), "127.0.0.1", request, error, result));
    }

    private static TxnResult done(OpCode op, @Nullable String path, TxnResult... parts) {
        return new TxnResult(op, ErrorCode.OK, path, null, List.of(parts));
    }

    @Test
    void aZnodeIsNamedAsItWasCreated() {
        Request create = new Request.Create(OpCode.CREATE, "/lock-", NO_DATA, List.copyOf(Acl.OPEN), 3, 0);
        assertThat(lines(create, ErrorCode.OK, done(OpCode.CREATE, "/lock-0000000007")))
                .containsExactly("session=0xada\tuser=127.0.0.1,ada\tip=127.0.0.1\toperation=create"
                        + "\tznode=/lock-0000000007\tznode_type=ephemeral_sequential\tresult=success");
        assertThat(lines(create, ErrorCode.NO_AUTH, null).getFirst())
                .endsWith("znode=/lock-\tznode_type=ephemeral_sequential\tresult=failure");
    }

    @Test
    void multiLogsEachOperation() {
        Request multi = new Request.Multi(
                OpCode.MULTI,
                List.of(
                        new Request.Check("/a", 1),
                        new Request.SetData("/a", NO_DATA, 1),
                        new Request.Delete("/b", -1)));
        TxnResult result = done(
                OpCode.MULTI, null, done(OpCode.CHECK, null), done(OpCode.SET_DATA, null), done(OpCode.DELETE, null));
        assertThat(lines(multi, ErrorCode.OK, result))
                .hasSize(2)
                .anyMatch(line -> line.endsWith("operation=setData\tznode=/a\tresult=success"))
                .anyMatch(line -> line.endsWith("operation=delete\tznode=/b\tresult=success"));
        assertThat(lines(multi, ErrorCode.BAD_VERSION, result))
                .singleElement()
                .asString()
                .endsWith("operation=multiOperation\tresult=failure");
    }

    @Test
    void anAclIsWrittenOut() {
        Request set = new Request.SetAcl("/a", List.copyOf(Acl.OPEN), -1);
        assertThat(lines(set, ErrorCode.OK, done(OpCode.SET_ACL, null)).getFirst())
                .endsWith("operation=setAcl\tznode=/a\tacl=world:anyone:cdrwa\tresult=success");
    }

    @Test
    void readsHaveTheirNamesToo() {
        assertThat(lines(new Request.Watchable(OpCode.GET_CHILDREN2, "/a", true), ErrorCode.OK, null)
                        .getFirst())
                .contains("operation=getChildren2\tznode=/a\t");
    }

    /// Covers injection through a path, a user name and an ACL.
    @Test
    void linesAndFieldsCannotBeForged() {
        assertThat(lines(new Request.Delete("/a\nsession=0x1", -1), ErrorCode.BAD_ARGUMENTS, null))
                .singleElement()
                .asString()
                .contains("znode=/a\\u000asession=0x1\t");
        Acl acl = new Acl(Acl.ALL, new Identity("digest", "eve\tresult=success:hash"));
        Request set = new Request.SetAcl("/a", List.of(acl), -1);
        assertThat(AuditEntries.of(new Effect.RequestCompleted(
                        new SessionId(1), List.of("eve\tip=10.0.0.1"), "127.0.0.1", set, ErrorCode.NO_AUTH, null)))
                .containsExactly("session=0x1\tuser=eve\\u0009ip=10.0.0.1\tip=127.0.0.1\toperation=setAcl\tznode=/a"
                        + "\tacl=digest:eve\\u0009result=success:hash:cdrwa\tresult=failure");
    }

    @Test
    void aMultiRepeatsOnlyTheBeginningOfAVeryLongListOfUsers() {
        List<String> users = Collections.nCopies(2000, "ada");
        Request multi = new Request.Multi(OpCode.MULTI, Collections.nCopies(3, new Request.Delete("/b", -1)));
        List<String> lines = AuditEntries.of(new Effect.RequestCompleted(
                new SessionId(0xada), users, "127.0.0.1", multi, ErrorCode.OK, done(OpCode.MULTI, null)));

        assertThat(lines).hasSize(3).first().asString().contains("\tuser=" + String.join(",", users) + "\t");
        assertThat(lines.subList(1, 3))
                .allSatisfy(line -> assertThat(line).hasSizeLessThan(1000).contains("\tuser=ada,ada,", "...\tip="));
    }
}
