package io.quorate.shell.commands;

import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.subtree.ExportedZnode;
import io.quorate.subtree.ListedZnode;
import io.quorate.subtree.ZnodePaths;
import io.quorate.subtree.ZnodeType;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Puts the znodes of an edited file into the order of an export. Only their paths are in memory.
/// The rest is in a temporary file, which only its owner can read.
final class SortedZnodes implements Closeable {
    private record Place(String path, int line, long offset, int length) {}

    private final Path file = Files.createTempFile("quorate-import-", null);
    private final RandomAccessFile content = new RandomAccessFile(file.toFile(), "rw");
    private final List<Place> places = new ArrayList<>();

    SortedZnodes() throws IOException {
        file.toFile().deleteOnExit();
    }

    void add(ListedZnode listed) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        ExportedZnode znode = listed.znode();
        byte[] data = znode.data();
        out.writeBoolean(data == null);
        if (data != null) {
            write(data, out);
        }
        out.writeInt(znode.acl().size());
        for (Acl entry : znode.acl()) {
            out.writeInt(entry.permissions());
            write(entry.identity().scheme().getBytes(StandardCharsets.UTF_8), out);
            write(entry.identity().id().getBytes(StandardCharsets.UTF_8), out);
        }
        out.writeInt(znode.counter());
        out.writeBoolean(znode.type().equals(ZnodeType.CONTAINER));
        out.writeLong(znode.type().ttlMillis());
        out.writeBoolean(znode.ifMissing());
        places.add(new Place(listed.path(), listed.line(), content.getFilePointer(), bytes.size()));
        content.write(bytes.toByteArray());
    }

    /// Call this after the last {@link #add}.
    ///
    /// @throws IOException if two znodes have the same path
    void sort() throws IOException {
        places.sort(Comparator.comparing(Place::path, ZnodePaths::compare));
        for (int i = 1; i < places.size(); i++) {
            if (places.get(i).path().equals(places.get(i - 1).path())) {
                throw get(i - 1).repeatedAt(places.get(i).line());
            }
        }
    }

    int size() {
        return places.size();
    }

    ListedZnode get(int index) throws IOException {
        Place place = places.get(index);
        byte[] bytes = new byte[place.length()];
        content.seek(place.offset());
        content.readFully(bytes);
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        byte[] data = in.readBoolean() ? null : read(in);
        List<Acl> acl = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            acl.add(new Acl(in.readInt(), new Identity(readText(in), readText(in))));
        }
        int counter = in.readInt();
        ZnodeType type = ZnodeType.of(in.readBoolean(), in.readLong());
        return new ListedZnode(
                new ExportedZnode(place.path(), data, acl, counter, type, in.readBoolean()), place.line());
    }

    private static void write(byte[] bytes, DataOutputStream out) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static byte[] read(DataInputStream in) throws IOException {
        return in.readNBytes(in.readInt());
    }

    private static String readText(DataInputStream in) throws IOException {
        return new String(read(in), StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        content.close();
        Files.deleteIfExists(file);
    }
}
