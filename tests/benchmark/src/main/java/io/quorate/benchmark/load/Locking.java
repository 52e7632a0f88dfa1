package io.quorate.benchmark.load;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Acquires and releases a lock repeatedly, with ZooKeeper's recipe: create a sequential ephemeral znode and list its
/// siblings. The lowest znode holds the lock; any other watches its predecessor and lists again when that is deleted.
/// Needs a limit of one request in flight.
public final class Locking implements RequestSource {
    private static final int SEQUENTIAL_EPHEMERAL = 3;
    private static final int DIGITS = 10;
    private static final String NAME = "lock-";

    private final String lock;
    private final Template enqueue;
    private final Template list;
    private Step step = Step.ENQUEUE;
    private int own;
    private int predecessor;
    private boolean fired;

    private enum Step {
        ENQUEUE,
        LIST,
        WATCH,
        /// No request is sent until the watch fires.
        WAIT,
        RELEASE
    }

    /// @param lock the parent znode that the contenders share
    public Locking(String lock) {
        this.lock = lock;
        enqueue = Template.of(new Request.Create(
                OpCode.CREATE, lock + "/" + NAME, new byte[0], List.copyOf(Acl.OPEN), SEQUENTIAL_EPHEMERAL, 0));
        list = Template.of(new Request.Watchable(OpCode.GET_CHILDREN, lock, false));
    }

    private String path(int number) {
        return lock + "/" + NAME + String.format("%0" + DIGITS + "d", number);
    }

    @Override
    public boolean next(int xid, ByteBuffer out) {
        switch (step) {
            case ENQUEUE -> enqueue.put(xid, out);
            case LIST -> list.put(xid, out);
            case WATCH ->
                Template.of(new Request.Watchable(OpCode.EXISTS, path(predecessor), true))
                        .put(xid, out);
            case RELEASE -> Template.of(new Request.Delete(path(own), -1)).put(xid, out);
            case WAIT -> {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean accepts(int number, ByteBuffer in, int at, int bytes) {
        switch (step) {
            case ENQUEUE -> {
                own = number(in, at + bytes);
                step = Step.LIST;
                return bytes == Integer.BYTES + path(own).length();
            }
            case LIST -> {
                return findPredecessor(in, at, bytes);
            }
            case WATCH -> waitOrList();
            case RELEASE -> step = Step.ENQUEUE;
            case WAIT -> {
                return false;
            }
        }
        return true;
    }

    /// Finds the predecessor in a list of children. Returns whether the list contains this client's znode.
    private boolean findPredecessor(ByteBuffer in, int at, int bytes) {
        int nearest = -1;
        boolean found = false;
        int name = at + Integer.BYTES;
        while (name < at + bytes) {
            int end = name + Integer.BYTES + in.getInt(name);
            int number = number(in, end);
            found |= number == own;
            nearest = number < own ? Math.max(nearest, number) : nearest;
            name = end;
        }
        predecessor = nearest;
        step = nearest < 0 ? Step.RELEASE : Step.WATCH;
        return found;
    }

    /// Parses the sequence number at the end of a name.
    private static int number(ByteBuffer in, int end) {
        byte[] digits = new byte[DIGITS];
        in.get(end - DIGITS, digits);
        return Integer.parseInt(new String(digits, StandardCharsets.US_ASCII));
    }

    /// The predecessor may be deleted between the listing and the watch.
    @Override
    public boolean acceptsError(int number, int errorCode) {
        boolean gone = step == Step.WATCH && errorCode == ErrorCode.NO_NODE.code();
        if (gone) {
            step = Step.LIST;
        }
        return gone;
    }

    /// The event may arrive before the reply to the request that sets the watch.
    @Override
    public void onWatchEvent() {
        fired = true;
        if (step == Step.WAIT) {
            waitOrList();
        }
    }

    private void waitOrList() {
        step = fired ? Step.LIST : Step.WAIT;
        fired = false;
    }

    @Override
    public boolean unfinished() {
        return step != Step.ENQUEUE;
    }
}
