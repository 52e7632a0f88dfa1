package io.quorate.subtree;

import io.quorate.client.Client;
import io.quorate.protocol.client.Request;
import java.util.ArrayList;
import java.util.List;

/// Creates a subtree that is in memory at another path, with multis.
///
/// @param subtree the znode `from` and those below it, parents before their children
public record SubtreeCopy(Client client, List<ZnodeCopy> subtree, String from, String to) {
    /// After a failure, the earlier multis have been applied.
    ///
    /// @param multis with one multi in flight
    /// @throws RefusedException if an ACL would not let this client create children
    public NotKept run(MultiPipeline multis) throws InterruptedException {
        PermissionProbe probe = new PermissionProbe(client, to);
        CounterGaps gaps = new CounterGaps();
        List<Request> creates = new ArrayList<>();
        for (ZnodeCopy znode : subtree) {
            if (znode.stat().numChildren() > 0) {
                probe.requireCreate(znode.path(), znode.acl());
            }
            ExportedZnode copy = znode.at(ZnodePaths.moved(znode.path(), from, to));
            gaps.add(copy);
            creates.add(copy.createRequest());
        }
        NotKept notKept = new NotKept();
        notKept.addQuotas(Quotas.within(client, from));
        multis.finish(creates);
        gaps.close(client, CounterGaps.MAX_FOR_COPY, notKept);
        return notKept;
    }
}
