package io.quorate.benchmark.load;

import io.quorate.protocol.client.Request;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;

/// Requests that are sent once, for set-up and clean-up.
public final class Script implements RequestSource {
    private final Iterator<? extends Request> requests;

    public Script(Iterator<? extends Request> requests) {
        this.requests = requests;
    }

    public static Script of(Request... requests) {
        return new Script(List.of(requests).iterator());
    }

    @Override
    public boolean next(int xid, ByteBuffer out) {
        if (!requests.hasNext()) {
            return false;
        }
        Template.of(requests.next()).put(xid, out);
        return true;
    }

    /// Any reply without an error is accepted.
    @Override
    public boolean accepts(int number, ByteBuffer in, int at, int bytes) {
        return true;
    }
}
