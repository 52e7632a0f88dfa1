package io.quorate.console;

import io.quorate.admin.Fields;
import io.quorate.client.Client;
import io.quorate.client.RequestException;
import io.quorate.client.ZnodePath;
import io.quorate.subtree.ExportReader;
import io.quorate.subtree.ExportedZnode;
import io.quorate.subtree.ImportCheck;
import io.quorate.subtree.InvalidFileException;
import io.quorate.subtree.ListedZnode;
import io.quorate.subtree.SubtreeImport;
import io.quorate.subtree.ZnodePaths;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The znodes of an exported file, which is read completely before anything is changed.
///
/// @param from the root path of the znodes
/// @param znodes each directly before its descendants
record UploadedFile(String from, List<ListedZnode> znodes) {
    /// The longest escape for one byte, in JSON.
    private static final int ESCAPE_BYTES = 6;

    /// The YAML parser needs about ten times the length of a value.
    private static final long MAX_ZNODE_BYTES = Runtime.getRuntime().maxMemory() / 32;

    /// Each sequence number takes two writes, and other requests for subtrees wait meanwhile.
    private static final long MAX_COUNTERS = 10_000_000;

    /// @param maxDataBytes of a znode that this server accepts
    /// @throws HttpErrorException if the file is invalid or too large
    static UploadedFile read(InputStream file, int maxDataBytes) throws HttpErrorException {
        SubtreeBudget budget = new SubtreeBudget(() -> tooLarge(SubtreeBudget.MAX_BYTES, "bytes"));
        // The parsers read ahead, which matters if znodes are small.
        long maxZnodeBytes = Math.min(MAX_ZNODE_BYTES, (long) ESCAPE_BYTES * maxDataBytes + (64 << 10));
        List<ListedZnode> znodes = new ArrayList<>();
        long counters = 0;
        try {
            ExportReader reader = new ExportReader(file, "", maxZnodeBytes);
            for (ListedZnode listed = reader.next(); listed != null; listed = reader.next()) {
                ExportedZnode znode = listed.znode();
                budget.addPath(znode.path());
                budget.add(znode.dataBytes());
                znodes.add(new ListedZnode(znode.with(budget.addAcl(znode.acl()), znode.type()), listed.line()));
                counters += Math.max(0, znode.counter());
                if (znodes.size() > SubtreeBudget.MAX_ZNODES) {
                    throw tooLarge(SubtreeBudget.MAX_ZNODES, "znodes");
                }
                if (counters > MAX_COUNTERS) {
                    throw tooLarge(MAX_COUNTERS, "sequence numbers");
                }
            }
            sort(znodes);
            return new UploadedFile(reader.path(), znodes);
        } catch (ExportReader.ZnodeTooLargeException e) {
            throw tooLarge(maxZnodeBytes, "bytes for one znode");
        } catch (IOException e) {
            throw new HttpErrorException(400, "The file cannot be imported: " + e.getMessage());
        }
    }

    private static void sort(List<ListedZnode> znodes) throws InvalidFileException {
        znodes.sort(Comparator.comparing(ListedZnode::path, ZnodePaths::compare));
        for (int i = 1; i < znodes.size(); i++) {
            if (znodes.get(i).path().equals(znodes.get(i - 1).path())) {
                throw znodes.get(i - 1).repeatedAt(znodes.get(i).line());
            }
        }
    }

    private void check(Client client, String to) throws InterruptedException, HttpErrorException {
        ImportCheck check = new ImportCheck(client);
        try {
            for (ListedZnode znode : znodes) {
                check.add(znode);
            }
            check.finish(from, to);
        } catch (InvalidFileException e) {
            throw new HttpErrorException(400, "Nothing was imported: " + e.getMessage());
        }
    }

    private static HttpErrorException tooLarge(long limit, String unit) {
        return new HttpErrorException(
                        413,
                        "FILE_TOO_LARGE",
                        "Nothing was imported: the file has more than " + limit + " " + unit
                                + ". Use quorate shell import FILE, which has no such limit.")
                .with("limit", limit)
                .with("unit", unit);
    }

    Fields summary() {
        return new Fields().with("path", from).with("count", count());
    }

    /// @param to where the topmost znode of the file is created
    Fields run(Client client, String to, boolean overwrites, int maxRequestBytes, Progress progress)
            throws InterruptedException, HttpErrorException {
        ZnodePath.check(to);
        check(client, to);
        SubtreeImport run = new SubtreeImport(client, from, to, overwrites, maxRequestBytes);
        for (int i = 0; i < znodes.size(); i++) {
            run.check(
                    znodes.get(i).znode(),
                    i + 1 < znodes.size() ? znodes.get(i + 1).znode() : null);
        }
        progress.count(znodes.size(), run::done);
        try {
            for (ListedZnode listed : znodes) {
                run.add(listed.znode());
            }
            run.flush();
        } catch (RequestException e) {
            int done = (int) run.done();
            throw SubtreeChanges.partly(ZnodePaths.moved(znodes.get(done).path(), from, to), done, znodes.size(), e);
        }
        return SubtreeChanges.with(run.finish(), new Fields().with("path", to).with("count", count()));
    }

    /// Without the parents of a selection.
    private long count() {
        return znodes.stream().filter(listed -> !listed.znode().ifMissing()).count();
    }
}
