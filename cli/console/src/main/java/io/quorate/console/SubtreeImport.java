package io.quorate.console;

import io.quorate.admin.Fields;
import io.quorate.client.Client;
import io.quorate.client.CreateMode;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.export.ExportReader;
import io.quorate.export.ExportedZnode;
import io.quorate.export.ImportSteps;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/// The znodes of an exported file. It is read to its end before anything is changed.
///
/// @param from what the znodes are below
record SubtreeImport(String from, List<ExportedZnode> znodes) {
    /// The longest escape for one byte, in JSON.
    private static final int ESCAPE_BYTES = 6;

    /// The YAML parser needs about ten times the length of a value.
    private static final long MAX_ZNODE_BYTES = Runtime.getRuntime().maxMemory() / 32;

    /// Each sequence number takes two writes, and other requests for subtrees wait meanwhile.
    private static final long MAX_COUNTERS = 10_000_000;

    /// @param maxDataBytes of a znode that this server accepts
    /// @throws HttpErrorException if the file is invalid or too large
    static SubtreeImport read(InputStream file, int maxDataBytes) throws HttpErrorException {
        SubtreeBudget budget = new SubtreeBudget(() -> tooLarge(SubtreeBudget.MAX_BYTES, "bytes"));
        // The parsers read ahead, which matters if znodes are small.
        long maxZnodeBytes = Math.min(MAX_ZNODE_BYTES, (long) ESCAPE_BYTES * maxDataBytes + (64 << 10));
        List<ExportedZnode> znodes = new ArrayList<>();
        long counters = 0;
        try {
            ExportReader reader = new ExportReader(file, "", new ExportReader.Options(maxZnodeBytes, false));
            for (ExportedZnode znode = reader.next(); znode != null; znode = reader.next()) {
                budget.addPath(znode.path());
                budget.add(znode.data().length);
                znodes.add(new ExportedZnode(znode.path(), znode.data(), budget.addAcl(znode.acl()), znode.counter()));
                counters += Math.max(0, znode.counter());
                if (znodes.size() > SubtreeBudget.MAX_ZNODES) {
                    throw tooLarge(SubtreeBudget.MAX_ZNODES, "znodes");
                }
                if (counters > MAX_COUNTERS) {
                    throw tooLarge(MAX_COUNTERS, "sequence numbers");
                }
            }
            return new SubtreeImport(reader.path(), znodes);
        } catch (ExportReader.ZnodeTooLargeException e) {
            throw tooLarge(maxZnodeBytes, "bytes for one znode");
        } catch (IOException e) {
            throw new HttpErrorException(400, "This is not an exported file: " + e.getMessage());
        }
    }

    private static HttpErrorException tooLarge(long limit, String unit) {
        return new HttpErrorException(
                413,
                "FILE_TOO_LARGE",
                "Nothing was imported: the file has more than " + limit + " " + unit
                        + ". Use quorate shell import FILE, which has no such limit.",
                new Fields().with("limit", limit).with("unit", unit));
    }

    Fields summary() {
        return new Fields().with("path", from).with("count", znodes.size());
    }

    /// @param to where the topmost znode of the file is created
    Fields run(Client client, String to, boolean overwrites) throws InterruptedException, HttpErrorException {
        int done = 0;
        for (ExportedZnode znode : znodes) {
            String path = ZnodePaths.moved(znode.path(), from, to);
            try {
                if (!path.equals("/")) {
                    put(client, to, new ExportedZnode(path, znode.data(), znode.acl(), -1), overwrites);
                }
            } catch (RequestException e) {
                if (done == 0) {
                    throw e;
                }
                throw SubtreeChanges.partly(path, done, znodes.size(), e);
            }
            done++;
        }
        ImportSteps steps = new ImportSteps(client);
        for (ExportedZnode znode : znodes) {
            steps.raiseCounter(ZnodePaths.moved(znode.path(), from, to), znode.counter());
        }
        return new Fields().with("path", to).with("count", done);
    }

    private static void put(Client client, String top, ExportedZnode znode, boolean overwrites)
            throws InterruptedException {
        try {
            create(client, znode);
        } catch (RequestException e) {
            if (e.is(Failure.NO_NODE)) {
                new ImportSteps(client).createParents(top, znode.path());
                create(client, znode);
            } else if (e.is(Failure.NODE_EXISTS) && overwrites) {
                var unused = Client.await(client.setData(znode.path(), znode.data(), Client.ANY_VERSION));
                var unusedStat = Client.await(client.setAcl(znode.path(), znode.acl(), Client.ANY_VERSION));
            } else {
                throw e;
            }
        }
    }

    private static void create(Client client, ExportedZnode znode) throws InterruptedException {
        var unused = Client.await(client.create(znode.path(), znode.data(), znode.acl(), CreateMode.PERSISTENT, 0));
    }
}
