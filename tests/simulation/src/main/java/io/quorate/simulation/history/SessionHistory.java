package io.quorate.simulation.history;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.Txn;
import io.quorate.simulation.report.Guarantee;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The writes of one session, across all its connections, and their txns.
final class SessionHistory {
    /// The xid of the error txn that a leader commits before a session resumes on another server.
    private static final int MOVE_XID = Integer.MIN_VALUE;

    private final SessionId id;
    private final boolean lateCopies;

    // Never iterated, so hash order cannot affect a run.
    private final Map<Integer, Operation> writes = new HashMap<>();
    private int connections;
    private int movedTo;
    /// Whether a client with the password has asked to resume the session.
    boolean resumeRequested;
    /// The zxid of the createSession txn; the maximum zxid if there is none.
    Zxid createdBy = new Zxid(Long.MAX_VALUE);
    /// The zxid of the closeSession txn; the maximum zxid if there is none.
    Zxid closedBy = new Zxid(Long.MAX_VALUE);

    /// @param lateCopies whether a leader may get a write twice, and commit its rejection of one copy
    SessionHistory(SessionId id, boolean lateCopies) {
        this.id = id;
        this.lateCopies = lateCopies;
    }

    /// Called when the session gets a new connection.
    ///
    /// @return the number of that connection within the session
    int connected() {
        return ++connections;
    }

    void onWrite(Operation write) {
        Operation former = writes.putIfAbsent(write.xid, write);
        if (former != null) {
            throw new IllegalArgumentException(write + " has the xid of " + former);
        }
    }

    /// Called for each committed txn of this session.
    ///
    /// @return the client's request; null for a rejected late copy, and for a txn without a request
    @Nullable
    Operation committed(CommittedTxns.Commit commit) {
        if (commit.txn() instanceof Txn.CloseSession) {
            closedBy = commit.zxid();
        } else if (commit.txn() instanceof Txn.CreateSession) {
            createdBy = commit.zxid();
        }
        int cxid = commit.header().cxid();
        if (cxid == 0 || (cxid == MOVE_XID && resumeRequested && commit.failedWith(ErrorCode.SESSION_MOVED))) {
            return null;
        }
        Operation write = writes.get(cxid);
        if (write == null) {
            throw Guarantee.I_AMBIGUOUS.violation(
                    "no client requested %s of session %s, xid %s: %s", commit.zxid(), id, cxid, commit);
        }
        CommittedTxns.Commit former = write.commit;
        if (lateCopies && isRejectedCopy(commit, former != null)) {
            write.connectionHistory.markRejected(write);
            return null;
        }
        if (former != null) {
            throw Guarantee.I_AMBIGUOUS.violation("%s was executed twice, as %s and %s", write, former, commit);
        }
        write.commit = commit;
        if (!commit.zxid().isAfter(closedBy)) {
            // After the session is closed, writes have no effect and some may be skipped.
            checkFifo(write, commit);
        }
        checkRealTimeOrder(write, commit);
        checkNotMoved(write, commit);
        return write;
    }

    /// The copy from the former link may be the first or the second txn. No client gets a reply from it.
    private boolean isRejectedCopy(CommittedTxns.Commit commit, boolean isSecond) {
        return commit.failedWith(ErrorCode.SESSION_MOVED)
                || (isSecond && commit.zxid().isAfter(closedBy) && !commit.succeeded());
    }

    private static void checkFifo(Operation write, CommittedTxns.Commit commit) {
        int expected = write.connectionHistory.writesCommitted;
        // A closeSession is accepted through any link, also after writes that were rejected there.
        boolean followsRejected = write.request.op() == OpCode.CLOSE_SESSION
                && write.writeNumber == write.connectionHistory.writesRejected;
        if (write.writeNumber != expected && !(followsRejected && write.writeNumber > expected)) {
            throw Guarantee.I_FIFO.violation(
                    "%s became txn %s as write %s of its connection, but only %s earlier writes are committed",
                    write, commit.zxid(), write.writeNumber + 1, expected);
        }
        write.connectionHistory.writesCommitted++;
    }

    private static void checkRealTimeOrder(Operation write, CommittedTxns.Commit commit) {
        if (!commit.zxid().isAfter(write.minZxid)) {
            throw Guarantee.I_WRITES_LIN.violation(
                    "%s became txn %s, but a client had seen %s before the request was sent",
                    write, commit.zxid(), write.minZxid);
        }
    }

    /// Once a write on a newer connection is accepted, writes on older connections must be rejected. Only
    /// closeSession is accepted on any connection.
    private void checkNotMoved(Operation write, CommittedTxns.Commit commit) {
        int through = write.connectionHistory.ordinal;
        if (through < movedTo && commit.succeeded() && write.request.op() != OpCode.CLOSE_SESSION) {
            throw Guarantee.I_MOVED.violation(
                    "%s succeeded as txn %s although the session has moved to its connection %s",
                    write, commit.zxid(), movedTo);
        }
        boolean refused = commit.failedWith(ErrorCode.SESSION_MOVED) || commit.failedWith(ErrorCode.SESSION_EXPIRED);
        if (!refused) {
            movedTo = Math.max(movedTo, through);
        }
    }
}
