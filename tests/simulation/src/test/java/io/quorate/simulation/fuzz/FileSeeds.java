package io.quorate.simulation.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.runtime.disk.StorageWork;
import io.quorate.simulation.fuzz.DirectoryInput.Kind;
import io.quorate.simulation.fuzz.DirectoryInput.Part;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// Seed inputs for txns, logs, snapshots and data directories. Quorate encodes the txns, with the same bytes as
/// ZooKeeper. ZooKeeper's own classes write the files.
final class FileSeeds {
    private static final SessionId SESSION = new SessionId(0x1000012345600L);
    private static final long TIME_MILLIS = 1_700_000_000_000L;
    private static final int FILE_HEADER_BYTES = 16;
    private static final int SNAPSHOT_TRAILER_BYTES = 3 * 13 + 20 + 8;

    private FileSeeds() {}

    /// Txns of every type, starting at the first zxid of an epoch, with correct digests.
    static List<LoggedTxn> history(long epoch) {
        List<Acl> guarded = List.of(new Acl(Acl.ALL, new Identity("digest", "user:hash")));
        List<Txn> txns = List.of(
                new Txn.CreateSession(8000),
                new Txn.Create(OpCode.CREATE, "/a", text("1"), Acl.OPEN, false, 1, 0),
                new Txn.Create(OpCode.CREATE2, "/a/b", null, guarded, false, 1, 0),
                new Txn.Create(OpCode.CREATE, "/e", text("mine"), Acl.OPEN, true, 2, 0),
                new Txn.Create(OpCode.CREATE_CONTAINER, "/box", text(""), Acl.OPEN, false, 3, 0),
                new Txn.Create(OpCode.CREATE_TTL, "/soon", text("x"), Acl.READ_ONLY, false, 4, 60_000),
                new Txn.SetData(OpCode.SET_DATA, "/a", text("2"), 1),
                new Txn.SetAcl("/a", guarded, 1),
                new Txn.Failed(ErrorCode.NODE_EXISTS),
                new Txn.Multi(List.of(
                        new Txn.Check("/a", 2),
                        new Txn.Create(OpCode.CREATE, "/a/c", text("3"), Acl.OPEN, false, 2, 0),
                        new Txn.Delete(OpCode.DELETE, "/a/b"))),
                new Txn.Multi(List.of(new Txn.Failed(ErrorCode.OK), new Txn.Failed(ErrorCode.BAD_VERSION))),
                new Txn.Delete(OpCode.DELETE_CONTAINER, "/box"),
                new Txn.CloseSession(List.of("/e")));
        List<LoggedTxn> logged = new ArrayList<>();
        Tree tree = Tree.initial();
        Zxid zxid = Zxid.startOf(epoch);
        for (Txn txn : txns) {
            zxid = zxid.next();
            TxnHeader header = new TxnHeader(SESSION, (int) zxid.counter(), zxid, TIME_MILLIS + zxid.counter());
            tree = tree.apply(header, txn).tree();
            logged.add(TxnCodec.toLogged(header, txn, tree.digest()));
        }
        return logged;
    }

    private static byte[] text(String text) {
        return text.getBytes(UTF_8);
    }

    static void txns(Seeds seeds) {
        for (LoggedTxn txn : history(5)) {
            seeds.add(
                    txn.txn().type().name().toLowerCase(Locale.ROOT) + "-"
                            + txn.zxid().counter(),
                    txn.encoded());
        }
        byte[] old = history(1).get(12).encoded();
        seeds.add("close-session-old", Arrays.copyOf(old, 32));
    }

    static void histories(Seeds seeds) {
        seeds.add("every-kind", buffers(history(5)));
        List<LoggedTxn> twice = new ArrayList<>(history(5));
        twice.addAll(history(6));
        seeds.add("again", buffers(twice));
    }

    private static byte[] buffers(List<LoggedTxn> txns) {
        return ZooKeeperRecords.encoded(out -> txns.forEach(txn -> out.writeBuffer(txn.encoded())));
    }

    static void snapshotFiles(Seeds seeds) throws Exception {
        byte[] file = ZooKeeperFiles.snapshot(history(5), "");
        seeds.add("stock", file);
        // Releases before 3.9 write no last zxid, and releases before 3.6 write no digest.
        seeds.add("before-3.9", Arrays.copyOf(file, file.length - 8 - 13));
        seeds.add("before-3.6", Arrays.copyOf(file, file.length - 8 - 13 - 20 - 13));
    }

    static void snapshotBodies(Seeds seeds) throws Exception {
        seeds.add("stock", body());
    }

    static void snapshotStreams(Seeds seeds) throws Exception {
        seeds.add("stock", ZooKeeperRecords.joined(body(), PeerSeeds.jute("BenWasHere")));
    }

    private static byte[] body() throws Exception {
        byte[] file = ZooKeeperFiles.snapshot(history(5), "");
        return Arrays.copyOfRange(file, FILE_HEADER_BYTES, file.length - SNAPSHOT_TRAILER_BYTES);
    }

    static void directories(Seeds seeds) throws Exception {
        List<LoggedTxn> history = history(5);
        List<LoggedTxn> early = history.subList(0, 7);
        Zxid first = history.getFirst().zxid();
        Zxid middle = early.getLast().zxid();
        byte[] txns = buffers(history);
        Zxid last = history.getLast().zxid();
        Part fresh = new Part(Kind.SNAPSHOT, Zxid.ZERO, ZooKeeperFiles.snapshot(List.of(), ""));
        Part all = new Part(Kind.TXNS, first, txns);

        seeds.add("stock-log", folder(fresh, new Part(Kind.LOG, first, ZooKeeperFiles.log(history))));
        seeds.add("padded", folder(fresh, new Part(Kind.PADDED_TXNS, first, txns)));
        seeds.add("plain", folder(new Part(Kind.SNAPSHOT, middle, ZooKeeperFiles.snapshot(early, "")), all));
        seeds.add(
                "snappy",
                folder(new Part(Kind.SNAPSHOT_SNAPPY, middle, ZooKeeperFiles.snapshot(early, "snappy")), all));
        seeds.add("gzip", folder(new Part(Kind.SNAPSHOT_GZIP, middle, ZooKeeperFiles.snapshot(early, "gz")), all));
        seeds.add("body", folder(new Part(Kind.BODY, last, body()), all));
        seeds.add("body-gzip", folder(new Part(Kind.BODY_GZIP, last, body()), all));
        seeds.add("log-alone", DirectoryInput.encode(true, List.of(all)));
        Part accepted = new Part(Kind.ACCEPTED_EPOCH, Zxid.ZERO, text("7"));
        Part current = new Part(Kind.CURRENT_EPOCH, Zxid.ZERO, text("5"));
        Part later = new Part(Kind.TXNS, Zxid.of(7, 1), buffers(history(7).subList(0, 2)));
        seeds.add("epochs", folder(fresh, accepted, current, all, later));
        seeds.add("ours", ours());
        seeds.add("damaged-snapshot", folder(fresh, new Part(Kind.BODY, middle, text("damaged")), all));
    }

    private static byte[] folder(Part... files) {
        return DirectoryInput.encode(false, List.of(files));
    }

    /// The directory of a Quorate server that has followed two leaders.
    private static byte[] ours() throws IOException {
        FaultyDisk disk = new FaultyDisk();
        Path root = Path.of("/data");
        try (DataDirectory directory = DataDirectory.open(disk, root, root, StorageSettings.defaults())) {
            StorageWork.recover(directory);
            for (int epoch = 5; epoch < 7; epoch++) {
                directory.epochs().save(epoch + 1, epoch);
                history(epoch).subList(0, 6).forEach(directory.log()::append);
                directory.log().roll();
            }
        }
        List<Part> files = new ArrayList<>();
        for (String name : disk.list(root.resolve("version-2"))) {
            Kind kind = Kind.ofFileName(name);
            if (kind != null) {
                byte[] content = disk.contentOf(root.resolve("version-2").resolve(name));
                files.add(new Part(kind, Kind.zxidIn(name), content));
            }
        }
        return DirectoryInput.encode(false, files);
    }
}
