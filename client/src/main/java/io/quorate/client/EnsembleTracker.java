package io.quorate.client;

import io.quorate.model.OpCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.recipe.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/// Notices when a coordinator's ensemble gets other members, or another history. Guarded by the runner's lock.
final class EnsembleTracker {
    private final RecipeRunner runner;
    private final ServerSelector servers;
    private final MemberWatch members;

    /// The highest zxid of the previous session, until a server has accepted the next one.
    private long formerZxid;

    EnsembleTracker(RecipeRunner runner, ServerSelector servers, MemberWatch members) {
        this.runner = runner;
        this.servers = servers;
        this.members = members;
    }

    /// @param watches if false, the watch is set only if the members can change
    void readMembers(boolean watches, Consumer<Reply> onReply) {
        runner.send(new Request.Watchable(OpCode.GET_DATA, MemberWatch.PATH, watches), reply -> {
            onReply.accept(reply);
            ServerAddress source = runner.session().resolvedServer();
            if (source != null && reply.body() instanceof Response.Data found && found.data() != null) {
                String config = new String(found.data(), StandardCharsets.UTF_8);
                List<ServerAddress> addresses = members.onConfig(config, source);
                if (addresses != null) {
                    servers.setMembers(addresses);
                    runner.log.info(CoordinatorLog.Topic.CONNECTION, "The members have changed to " + addresses);
                }
                if (!watches && MemberWatch.isDynamic(config)) {
                    readMembers(true, again -> {});
                }
            }
        });
    }

    void onEnded(Session former) {
        formerZxid = Math.max(formerZxid, former.lastZxid());
    }

    /// Opening a session is a txn, so within one history each session begins above the zxids of the previous one.
    void checkHistory(Session current) {
        if (current.lastZxid() > 0 && current.lastZxid() < formerZxid) {
            runner.report(RequestException.of(
                    Failure.DATA_INCONSISTENCY,
                    null,
                    "the ensemble is at zxid " + new Zxid(current.lastZxid()) + ", but had reached "
                            + new Zxid(formerZxid) + ": it has lost its data, or is another ensemble. Fencing tokens"
                            + " are lower than before; reset them in the stores that check them"));
        }
        formerZxid = 0;
    }
}
