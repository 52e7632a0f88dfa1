package io.quorate.subtree;

import io.quorate.client.Client;
import io.quorate.protocol.client.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Creates a subtree that is in memory at another path, with multis. A multi cannot change an ACL, so
/// {@link TemporaryAcls} are restored afterwards.
public final class SubtreeCopy {
    private final Client client;
    private final List<ZnodeCopy> subtree;
    private final TemporaryAcls acls;
    private final List<Request> creates = new ArrayList<>();

    /// By their index in `creates`.
    private final SortedMap<Integer, ExportedZnode> widened = new TreeMap<>();

    /// @param subtree the znode `from` and those below it, parents before their children
    public SubtreeCopy(Client client, List<ZnodeCopy> subtree, String from, String to) throws InterruptedException {
        this.client = client;
        this.subtree = subtree;
        this.acls = new TemporaryAcls(client);
        Pipeline idle = new Pipeline();
        for (ZnodeCopy znode : subtree) {
            ExportedZnode copy = znode.at(ZnodePaths.moved(znode.path(), from, to));
            Optional<ExportedZnode> wide = acls.widen(copy, znode.permissionsToFill(), idle);
            if (wide.isPresent()) {
                widened.put(creates.size(), copy);
            }
            creates.add(wide.orElse(copy).createRequest());
        }
    }

    /// After a failure, the earlier multis have been applied.
    ///
    /// @param multis with one multi in flight
    public void copy(MultiPipeline multis) throws InterruptedException {
        try {
            multis.finish(creates);
        } finally {
            restoreAcls((int) multis.applied());
        }
    }

    /// The creates, followed by the deletion of the originals.
    public List<Request> moveRequests() {
        List<Request> requests = new ArrayList<>(creates);
        subtree.reversed()
                .forEach(znode -> requests.add(
                        new Request.Delete(znode.path(), znode.stat().version())));
        return requests;
    }

    /// Uses one multi, which fails if an original has changed meanwhile.
    public void move() throws InterruptedException {
        var unused = Client.await(client.multi(moveRequests()));
        restoreAcls(creates.size());
    }

    private void restoreAcls(int created) throws InterruptedException {
        widened.headMap(created).values().forEach(acls::onWritten);
        acls.restoreAll();
    }
}
