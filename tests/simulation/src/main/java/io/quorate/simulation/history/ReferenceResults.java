package io.quorate.simulation.history;

import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.simulation.reference.Change;
import io.quorate.simulation.reference.ExpectedReply;
import io.quorate.simulation.reference.Reference;
import io.quorate.simulation.reference.WatchEvent;
import io.quorate.simulation.reference.WatchRegistration;
import io.quorate.simulation.reference.ZnodeVersion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Takes the expected results from the reference implementation.
record ReferenceResults(Reference reference) implements ExpectedResults {
    @Override
    public boolean hasLocalSessions() {
        return reference.hasLocalSessions();
    }

    @Override
    public List<Change> changesOf(Zxid zxid) {
        return reference.changesOf(zxid);
    }

    @Override
    public @Nullable ZnodeVersion find(String path, Zxid at) {
        return reference.at(at).findVisible(path);
    }

    @Override
    public List<WatchEvent> eventsFromStats(Request.SetWatches setWatches, Zxid at) {
        return WatchRegistration.eventsFromStats(setWatches, reference.at(at));
    }

    @Override
    public @Nullable String problemWithRead(CallerRequest asking, ErrorCode error, Response response, Zxid at) {
        Response comparable = response instanceof Response.Identities(var shown) ? withoutAddress(shown) : response;
        ExpectedReply expected = reference.read(asking.request(), asking.requester(), at);
        return expected.matches(error, comparable) ? null : "expected " + expected;
    }

    /// Removes the `ip` identity, because the checker does not know the client's address.
    private static Response withoutAddress(List<Identity> shown) {
        return new Response.Identities(shown.stream()
                .filter(identity -> !identity.scheme().equals("ip"))
                .toList());
    }

    @Override
    public @Nullable String problemWithTxn(CallerRequest asking, CommittedTxns.Commit commit) {
        return reference.problemWith(asking.request(), asking.requester(), commit.header(), commit.txn(), null);
    }

    @Override
    public @Nullable String problemWithReply(
            Request request, ErrorCode error, Response response, CommittedTxns.Commit commit) {
        ExpectedReply expected = reference.replyTo(request, commit.header(), commit.txn());
        return expected.matches(error, response) ? null : "expected " + expected;
    }
}
