package io.quorate.simulation.reference;

import io.quorate.model.ErrorCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.snapshot.SnapshotSource;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The reference implementation of the service. Receives every committed txn in order, and provides the tree
/// and the sessions after each txn, the watch events, and the expected txn and reply for a request.
public final class Reference {
    private static final int ANY = Integer.MAX_VALUE;

    private final VersionStore store;
    private final Zxid first;
    private final boolean localSessions;
    private final int maxDepth;
    private Zxid last;
    private @Nullable Refusals refusals;

    /// The newest configuration that a new leader has activated, possibly without its txn.
    private String completed = "";

    /// Starts with the state of a new server, with an empty `/zookeeper/config`.
    public Reference() {
        this(InitialStates.fresh(null, 0), Zxid.ZERO, false, ANY);
    }

    /// Starts with the state of a new server.
    ///
    /// @param config the content of `/zookeeper/config`
    /// @param configVersion the version of the configuration
    /// @param localSessions whether sessions without a createSession txn may send requests
    /// @param maxDepth the maximum tree depth
    public Reference(byte[] config, long configVersion, boolean localSessions, int maxDepth) {
        this(InitialStates.fresh(config, configVersion), Zxid.ZERO, localSessions, maxDepth);
    }

    /// Starts with a snapshot. Earlier states are unknown.
    public Reference(SnapshotSource snapshot) {
        this(InitialStates.of(snapshot), snapshot.zxid(), false, ANY);
    }

    /// A reference with the same rules, which starts with a snapshot.
    public Reference startingWith(SnapshotSource snapshot) {
        return new Reference(InitialStates.of(snapshot), snapshot.zxid(), localSessions, maxDepth);
    }

    private Reference(VersionStore store, Zxid first, boolean localSessions, int maxDepth) {
        this.store = store;
        this.localSessions = localSessions;
        this.maxDepth = maxDepth;
        this.first = first;
        this.last = first;
    }

    /// Applies the next committed txn.
    ///
    /// @throws IllegalStateException if the txn is out of order, or invalid in the current state
    public void commit(TxnHeader header, Txn txn) {
        if (!header.zxid().isAfter(last)) {
            throw new IllegalStateException(header + " was committed after " + last);
        }
        store.commit(header, txn);
        last = header.zxid();
    }

    /// Called when a new leader completes a pending reconfiguration, whose txn may be lost.
    public void configured(String text) {
        completed = text;
    }

    /// From now on, a valid write may be refused for lack of memory.
    public void expectRefusals(Refusals judge) {
        refusals = judge;
    }

    /// Whether a write, a session or a watch may be refused for lack of memory.
    public boolean hasMemoryLimit() {
        return refusals != null;
    }

    /// Whether sessions without a createSession txn are allowed.
    public boolean hasLocalSessions() {
        return localSessions;
    }

    /// The last txn that was committed.
    public Zxid last() {
        return last;
    }

    /// Whether a txn with this zxid was committed.
    public boolean knows(Zxid zxid) {
        return store.step(zxid.value()) != null;
    }

    /// The state after all txns up to and including `zxid`.
    ///
    /// @throws IllegalStateException if `zxid` is outside the known range
    public State at(Zxid zxid) {
        if (first.isAfter(zxid) || (zxid.isAfter(last) && !zxid.isEpochStart())) {
            throw new IllegalStateException(
                    "The state at " + zxid + " is not known, only from " + first + " to " + last);
        }
        return new State(store, zxid);
    }

    /// The changes of a txn that can trigger watches, in order; empty if there is no such txn.
    public List<Change> changesOf(Zxid zxid) {
        VersionStore.Step step = store.step(zxid.value());
        return step == null ? List.of() : step.changes();
    }

    /// The paths of all znodes that a txn changed, including parents, and znodes that a multi created and
    /// deleted again.
    public List<String> touchedBy(Zxid zxid) {
        VersionStore.Step step = store.step(zxid.value());
        return step == null ? List.of() : step.touched();
    }

    /// The expected txn for a write that directly follows `before`. Never predicts SESSION_MOVED, because only
    /// the leader knows where a session is connected.
    public ExpectedWrite expectedWrite(Request request, Requester requester, Zxid before) {
        return ExpectedWrite.of(
                new Writes(at(before), requester, Long.MAX_VALUE, localSessions, maxDepth).prepare(request));
    }

    /// The expected reply to a read in the state at `zxid`. Ignores watches.
    public ExpectedReply read(Request request, Requester requester, Zxid zxid) {
        return read(request, requester, at(zxid));
    }

    /// The expected reply to a read in a state that may be uncommitted.
    public static ExpectedReply read(Request request, Requester requester, State state) {
        return new Reads(state, requester).answer(request);
    }

    /// The expected reply to a write after its txn is applied.
    public ExpectedReply replyTo(Request request, TxnHeader header, Txn txn) {
        return new WriteReplies(before(header.zxid()), header).to(request, txn);
    }

    /// Checks that a txn is correct for its request at its position in the history, and that the reply is
    /// correct.
    ///
    /// @param actual the reply that the client received; null if unknown
    /// @return a description of the error; null if there is none
    public @Nullable String problemWith(
            Request request, Requester requester, TxnHeader header, Txn txn, @Nullable ActualReply actual) {
        if (request instanceof Request.Reconfig reconfig) {
            ZnodeVersion known = before(header.zxid()).find(Reconfigurations.CONFIG);
            String problem = Reconfigurations.problemWith(reconfig, requester, activeConfig(known), header, txn);
            if (problem != null) {
                return problem;
            }
        } else if (!isSessionMoved(txn)) {
            Txn expected = new Writes(before(header.zxid()), requester, header.timeMillis(), localSessions, maxDepth)
                    .prepare(request);
            if (refusals != null && Refusals.isRefusal(txn, expected)) {
                refusals.check(header, expected);
            } else if (!Equivalence.equal(expected, txn)) {
                return format("%s of %s became %s at %s; expected %s", request, requester, txn, header, expected);
            }
        }
        ExpectedReply expectedReply = replyTo(request, header, txn);
        return actual == null || expectedReply.matches(actual.error(), actual.response())
                ? null
                : format(
                        "%s of %s at %s was answered with %s; expected %s",
                        request, requester, header, actual, expectedReply);
    }

    private String activeConfig(@Nullable ZnodeVersion known) {
        byte[] data = known == null ? null : known.data();
        return Reconfigurations.newer(data == null ? "" : new String(data, StandardCharsets.UTF_8), completed);
    }

    private static String format(String form, Object... things) {
        return form.formatted(Stream.of(things).map(DebugText::of).toArray());
    }

    private static boolean isSessionMoved(Txn txn) {
        return txn instanceof Txn.Failed(ErrorCode error) && error == ErrorCode.SESSION_MOVED;
    }

    private State before(Zxid zxid) {
        return at(new Zxid(zxid.value() - 1));
    }

    @Override
    public String toString() {
        return "Reference[" + first + " to " + last + "]";
    }
}
