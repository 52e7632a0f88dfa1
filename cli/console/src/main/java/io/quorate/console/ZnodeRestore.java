package io.quorate.console;

import io.quorate.admin.Fields;
import io.quorate.client.Client;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.protocol.txn.Txn;
import io.quorate.subtree.ExportedZnode;
import io.quorate.subtree.ZnodeType;
import java.util.Arrays;
import java.util.List;

/// Gives a path the data of an earlier change, never under a more open ACL than their znode had last.
///
/// @param past the znode that had the data
record ZnodeRestore(Client client, String path, PastChanges past) {
    /// For a path that has a znode.
    Fields replace(byte[] data, int version) throws InterruptedException, HttpErrorException {
        if (past.isDeleted()) {
            List<Acl> former = lastAcl();
            if (!former.stream().anyMatch(ZnodeRestore::letsEverybodyRead)
                    && !former.containsAll(Client.await(client.getAcl(path)).acl())) {
                throw new HttpErrorException(
                        409,
                        "These data are from an earlier znode with another ACL, so more users might read them now."
                                + " If you want that, download and upload them.");
            }
        }
        return ZnodePages.stat(Client.await(client.setData(path, data, version)));
    }

    /// With its ACL and its type. Missing parents are not created, as their ACLs are unknown.
    Fields recreate(byte[] data) throws InterruptedException, HttpErrorException {
        Txn.Create creation = past.creation();
        if (creation == null) {
            throw unknown();
        }
        if (creation.ephemeral()) {
            throw new HttpErrorException(409, "This znode was ephemeral. Only its client can create it again.");
        }
        // Servers keep a container whose data were set after its creation.
        boolean isContainer = creation.type() == OpCode.CREATE_CONTAINER
                && (data.length == 0 || Arrays.equals(data, creation.data()));
        ZnodeType type = ZnodeType.of(isContainer, creation.ttlMillis());
        return ZnodePages.stat(Client.await(new ExportedZnode(path, data, lastAcl(), -1, type, false).create(client))
                .stat());
    }

    private static boolean letsEverybodyRead(Acl entry) {
        return entry.identity().equals(Identity.ANYONE) && (entry.permissions() & Acl.READ) != 0;
    }

    private List<Acl> lastAcl() throws HttpErrorException {
        List<Acl> acl = past.lastAcl();
        if (acl == null) {
            throw unknown();
        }
        return acl;
    }

    static HttpErrorException unknown() {
        return new HttpErrorException(
                409, "The recent changes no longer show the ACL and the type of this znode. Use quorate undelete.");
    }
}
