package io.quorate.simulation.history;

import io.quorate.model.ErrorCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.simulation.reference.Change;
import io.quorate.simulation.reference.Requester;
import io.quorate.simulation.reference.WatchEvent;
import io.quorate.simulation.reference.ZnodeVersion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The expected results, derived from the committed txns.
interface ExpectedResults {
    /// Whether sessions without a createSession txn are allowed.
    boolean hasLocalSessions();

    List<Change> changesOf(Zxid zxid);

    @Nullable
    ZnodeVersion find(String path, Zxid at);

    /// The events for restored persistent watches that can be derived from the watched znodes' stats alone.
    List<WatchEvent> eventsFromStats(Request.SetWatches setWatches, Zxid at);

    /// Why this reply to a read is wrong; null if it is correct.
    @Nullable
    String problemWithRead(CallerRequest asking, ErrorCode error, Response response, Zxid at);

    /// Why this txn is wrong for the write; null if it is correct.
    @Nullable
    String problemWithTxn(CallerRequest asking, CommittedTxns.Commit commit);

    /// Why this reply to a committed write is wrong; null if it is correct.
    @Nullable
    String problemWithReply(Request request, ErrorCode error, Response response, CommittedTxns.Commit commit);

    /// @param requester the session and the connection's identities, without the `ip` identity
    record CallerRequest(Request request, Requester requester) {}
}
