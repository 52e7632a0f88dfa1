package io.quorate.simulation.ghost;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.zab.quorum.EnsembleConfig;
import org.jspecify.annotations.Nullable;

/// The checker's record of one server, across crashes and restarts.
final class Subject {
    private static final String BROADCAST = " - broadcast";

    private final ServerId id;
    private final Shelf shelf;
    private final Sequence sequence = new Sequence();
    private final Contact contact = new Contact();
    private final Papers papers;

    private boolean appliesAhead;
    private boolean up;
    private String whyDown = "it was never started";
    private @Nullable Past lost;

    private ServerState state = ServerState.LOOKING;
    private String detail = "down";
    private Past applied;
    private long promised = -1;
    private long nowNanos;
    private @Nullable LearnerTalk talk;

    Subject(ServerId id, Past beginning, EnsembleConfig first) {
        this.id = id;
        papers = new Papers(this, first);
        this.shelf = new Shelf(this, beginning);
        this.applied = beginning;
    }

    ServerId id() {
        return id;
    }

    Shelf shelf() {
        return shelf;
    }

    /// The txns that the server has applied since it began to serve.
    Sequence sequence() {
        return sequence;
    }

    Contact contact() {
        return contact;
    }

    Papers papers() {
        return papers;
    }

    // ---- lifecycle

    /// Sets whether the server may apply committed txns before they are on its own disk.
    void appliesAhead(boolean does) {
        appliesAhead = does;
    }

    boolean appliesAhead() {
        return appliesAhead;
    }

    boolean isUp() {
        return up;
    }

    String whyDown() {
        return whyDown;
    }

    void started(Past recovered) {
        up = true;
        applied = recovered;
    }

    void stopped(String why) {
        up = false;
        whyDown = why;
        changed(ServerState.LOOKING, "down");
        talk = null;
        contact.forget();
    }

    /// Whether the disk was damaged since the server last synchronized with a leader.
    boolean isDamaged() {
        return lost != null;
    }

    void damaged() {
        lost = lost == null ? shelf.history() : lost;
        promised = -1;
        shelf.damaged();
        papers.lost();
    }

    void mended() {
        lost = null;
    }

    /// Whether the disk holds `past`, or held it before it was damaged. An ACK from before the damage may still
    /// be in flight.
    boolean hasHeld(Past past) {
        return shelf.history().contains(past) || (lost != null && lost.contains(past));
    }

    // ---- role

    ServerState state() {
        return state;
    }

    /// The role and phase, as the server reports them.
    String detail() {
        return detail;
    }

    void changed(ServerState newState, String newDetail) {
        state = newState;
        detail = newDetail;
    }

    static boolean isBroadcast(String detail) {
        return detail.endsWith(BROADCAST);
    }

    boolean isBroadcasting() {
        return isBroadcast(detail);
    }

    /// Whether the server considers itself the leader of an established epoch.
    boolean isEstablished() {
        return state == ServerState.LEADING && isBroadcasting();
    }

    /// The currentEpoch on the server's disk.
    long epoch() {
        return shelf.currentEpoch();
    }

    /// The highest epoch for which the server has sent ACKEPOCH; -1 if none.
    long promised() {
        return promised;
    }

    void promised(long epoch) {
        promised = epoch;
    }

    /// The checker of the server's link to its leader; null if there is no link.
    @Nullable
    LearnerTalk talk() {
        return talk;
    }

    void talk(@Nullable LearnerTalk begun) {
        talk = begun;
    }

    // ---- state

    /// The history that the server's tree corresponds to.
    Past applied() {
        return applied;
    }

    void applied(Past past) {
        applied = past;
    }

    /// The time of the server's last tick, on its own clock.
    long nowNanos() {
        return nowNanos;
    }

    void nowIs(long nanos) {
        nowNanos = nanos;
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
