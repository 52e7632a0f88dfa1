package io.quorate.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.tree.Tree;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Server 1 has restored the snapshot `a` in minute 0.
final class RestoreMarkerTest {
    private static final Tree SNAPSHOT = Tree.initial().withZxid(Zxid.of(1, 5));
    private static final Tree RESTORED = upload("a", 1, 0).addTo(SNAPSHOT);
    private static final Tree WRITTEN = RESTORED.apply(
                    new TxnHeader(new SessionId(7), 0, Zxid.of(2, 1), 0),
                    new Txn.Create(OpCode.CREATE, "/since", new byte[0], Acl.OPEN, false, -1, 0))
            .tree();

    private static RestoreMarker upload(String checksum, int server, int minute) {
        return new RestoreMarker(checksum, new ServerId(server), TimeUnit.MINUTES.toMillis(minute));
    }

    @Test
    void anUploadToAnotherMemberSucceedsForAnHour() throws Exception {
        assertThat(upload("a", 2, 59).isRepeat(WRITTEN, SNAPSHOT)).isTrue();
        assertThatThrownBy(() -> upload("a", 2, 60).isRepeat(WRITTEN, SNAPSHOT)).hasMessageContaining("?force=true");
    }

    @Test
    void withoutWritesSinceEveryUploadSucceeds() throws Exception {
        assertThat(upload("a", 1, 1).isRepeat(RESTORED, SNAPSHOT)).isTrue();
        assertThat(upload("a", 2, 600).isRepeat(RESTORED, SNAPSHOT)).isTrue();
    }

    @Test
    void anotherSnapshotIsRestoredAndReplacesTheMarker() throws Exception {
        assertThat(upload("b", 1, 1).isRepeat(WRITTEN, SNAPSHOT)).isFalse();
        Tree next = upload("b", 1, 1).addTo(WRITTEN);
        assertThat(next.zxid()).isEqualTo(WRITTEN.zxid());
        assertThat(upload("a", 2, 2).isRepeat(next, SNAPSHOT)).isFalse();
    }
}
