package io.quorate.simulation.history;

import io.quorate.model.ErrorCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.simulation.reference.Asker;
import io.quorate.simulation.reference.Change;
import io.quorate.simulation.reference.Entry;
import io.quorate.simulation.reference.WatchEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The expected results, derived from the committed txns.
interface Truth {
    /// Whether sessions without a createSession txn are allowed.
    boolean hasLocalSessions();

    List<Change> changesOf(Zxid zxid);

    @Nullable
    Entry find(String path, Zxid at);

    /// The events for restored persistent watches that can be derived from the watched znodes' stats alone.
    List<WatchEvent> lastSeenBy(Request.SetWatches again, Zxid at);

    /// Why this reply to a read is wrong; null if it is correct.
    @Nullable
    String objectionToRead(Asking asking, ErrorCode error, Response response, Zxid at);

    /// Why this txn is wrong for the write; null if it is correct.
    @Nullable
    String objectionToTxn(Asking asking, Commits.Commit commit);

    /// Why this reply to a committed write is wrong; null if it is correct.
    @Nullable
    String objectionToAnswer(Request request, ErrorCode error, Response response, Commits.Commit commit);

    /// @param asker the session and the connection's identities, without the `ip` identity
    record Asking(Request request, Asker asker) {}
}
