package io.quorate.simulation.history;

import static io.quorate.simulation.history.ScriptedHistory.S1;
import static io.quorate.simulation.history.ScriptedHistory.S2;
import static io.quorate.simulation.report.Violations.assertViolates;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.txn.Txn;
import io.quorate.simulation.report.Guarantee;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Small histories about watches. Client 2 changes `/a`, client 1 watches it.
final class WatchCheckerTest {
    private final ScriptedHistory history = new ScriptedHistory(true);
    private Zxid created = Zxid.ZERO;

    @BeforeEach
    void twoClientsAndAZnode() {
        history.openSession(1, S1);
        history.openSession(2, S2);
        created = history.created(2, S2, 1, "/a");
    }

    private void addWatch(int xid, String path, int mode) {
        history.send(1, xid, new Request.WatchSelection(OpCode.ADD_WATCH, path, mode));
        history.reply(1, xid, history.reference.last(), new Response.WatchAdded());
    }

    @Test
    void findsNothingInACorrectHistory() {
        history.reads(1, 1, created, "/a", true);
        Zxid changed = history.changed(2, S2, 2, "/a", 1);
        history.event(1, EventType.DATA_CHANGED, "/a", changed);
        history.reads(1, 2, changed, "/a", true);
        addWatch(3, "/", 1);
        Zxid deletion = delete(3);
        history.event(1, EventType.DELETED, "/a", deletion);
        Zxid another = history.created(2, S2, 4, "/b");
        history.event(1, EventType.CREATED, "/b", another);
        history.reads(1, 4, another, "/b", false);
    }

    private Zxid delete(int xid) {
        history.send(2, xid, new Request.Delete("/a", -1));
        Zxid deletion = history.commit(S2, xid, new Txn.Delete(OpCode.DELETE, "/a"));
        history.reply(2, xid, deletion, new Response.Empty());
        return deletion;
    }

    @Test
    void findsAMissedEvent() {
        history.reads(1, 1, created, "/a", true);
        Zxid changed = history.changed(2, S2, 2, "/a", 1);
        history.sendGetData(1, 2, "/a", false);
        assertViolates(Guarantee.I_WATCH, () -> history.replyData(1, 2, changed, "/a"));
    }

    @Test
    void findsAMissedEventBeforeALaterOne() {
        addWatch(1, "/a", 0);
        history.changed(2, S2, 2, "/a", 1);
        Zxid second = history.changed(2, S2, 3, "/a", 2);
        assertViolates(Guarantee.I_WATCH, () -> history.event(1, EventType.DATA_CHANGED, "/a", second));
    }

    @Test
    void findsAOneShotWatchThatFiresTwice() {
        history.reads(1, 1, created, "/a", true);
        Zxid first = history.changed(2, S2, 2, "/a", 1);
        history.event(1, EventType.DATA_CHANGED, "/a", first);
        Zxid second = history.changed(2, S2, 3, "/a", 2);
        assertViolates(Guarantee.I_WATCH, () -> history.event(1, EventType.DATA_CHANGED, "/a", second));
    }

    @Test
    void findsAnEventThatComesTwice() {
        addWatch(1, "/a", 0);
        Zxid first = history.changed(2, S2, 2, "/a", 1);
        history.event(1, EventType.DATA_CHANGED, "/a", first);
        assertViolates(Guarantee.I_WATCH, () -> history.event(1, EventType.DATA_CHANGED, "/a", first));
    }

    @Test
    void findsAnEventAfterAnAnswerThatShowsItsState() {
        ScriptedHistory afterwards = new ScriptedHistory(false);
        afterwards.connecting(1, SessionId.NONE, Zxid.ZERO);
        afterwards.connected(1, S1);
        afterwards.send(1, 1, new Request.Bare(OpCode.PING));
        afterwards.reply(1, 1, ScriptedHistory.zxid(7), new Response.Empty());
        assertViolates(
                Guarantee.I_WATCH_ORDER,
                () -> afterwards.event(1, EventType.DATA_CHANGED, "/a", ScriptedHistory.zxid(7)));
    }

    @Test
    void findsEventsInAnotherOrder() {
        addWatch(1, "/", 0);
        addWatch(2, "/", 1);
        Zxid both = history.created(2, S2, 2, "/b");
        assertViolates(Guarantee.I_WATCH, () -> history.event(1, EventType.CHILDREN_CHANGED, "/", both));
    }

    @Test
    void findsAnEventWithoutAWatch() {
        Zxid changed = history.changed(2, S2, 2, "/a", 1);
        assertViolates(Guarantee.I_WATCH, () -> history.event(1, EventType.DATA_CHANGED, "/a", changed));
    }

    @Test
    void findsAWatchThatWasTakenAwayAndStillFires() {
        addWatch(1, "/a", 0);
        history.send(1, 2, new Request.WatchSelection(OpCode.REMOVE_WATCHES, "/a", 3));
        history.reply(1, 2, created, new Response.Empty());
        Zxid changed = history.changed(2, S2, 2, "/a", 1);
        assertViolates(Guarantee.I_WATCH, () -> history.event(1, EventType.DATA_CHANGED, "/a", changed));
    }

    @Test
    void findsAWatchThatIsForgotten() {
        history.reads(1, 1, created, "/a", true);
        history.send(1, 2, new Request.WatchSelection(OpCode.CHECK_WATCHES, "/a", 2));
        assertViolates(
                Guarantee.I_READ_VALID, () -> history.reply(1, 2, created, ErrorCode.NO_WATCHER, new Response.Empty()));
    }

    @Test
    void findsAnEventWithoutReadPermission() {
        addWatch(1, "/", 1);
        List<Acl> acl = List.of(new Acl(Acl.ALL & ~Acl.READ, Identity.ANYONE));
        history.send(2, 2, new Request.Create(OpCode.CREATE, "/b", ScriptedHistory.data(0), List.copyOf(acl), 0, 0));
        Zxid secret =
                history.commit(S2, 2, new Txn.Create(OpCode.CREATE, "/b", ScriptedHistory.data(0), acl, false, 2, 0));
        assertViolates(Guarantee.I_WATCH, () -> history.event(1, EventType.CREATED, "/b", secret));
    }

    // ---- after a reconnect

    private void setWatches(long connection, int xid, Zxid seen) {
        history.disconnect(1);
        history.resume(connection, S1, seen);
        history.send(
                connection,
                xid,
                new Request.SetWatches(
                        OpCode.SET_WATCHES, seen.value(), List.of("/a"), List.of(), List.of(), List.of(), List.of()));
    }

    @Test
    void findsAMissedCatchUp() {
        history.reads(1, 1, created, "/a", true);
        Zxid changed = history.changed(2, S2, 2, "/a", 1);
        setWatches(3, 2, created);
        assertViolates(Guarantee.I_WATCH, () -> history.reply(3, 2, changed, new Response.Empty()));
    }

    @Test
    void findsACatchUpEventWithoutAChange() {
        history.reads(1, 1, created, "/a", true);
        setWatches(3, 2, created);
        history.event(3, EventType.DATA_CHANGED, "/a", Zxid.UNKNOWN);
        assertViolates(Guarantee.I_WATCH, () -> history.reply(3, 2, created, new Response.Empty()));
    }

    @Test
    void tracksRestoredWatches() {
        history.reads(1, 1, created, "/a", true);
        setWatches(3, 2, created);
        history.reply(3, 2, created, new Response.Empty());
        Zxid changed = history.changed(2, S2, 2, "/a", 1);
        history.sendGetData(3, 3, "/a", false);
        assertViolates(Guarantee.I_WATCH, () -> history.replyData(3, 3, changed, "/a"));
    }
}
