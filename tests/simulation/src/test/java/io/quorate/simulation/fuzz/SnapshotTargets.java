package io.quorate.simulation.fuzz;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.snapshot.SnapshotDecoder;
import io.quorate.protocol.snapshot.SnapshotEncoder;
import io.quorate.protocol.snapshot.SnapshotEncoder.Sections;
import io.quorate.protocol.snapshot.SnapshotSink;
import io.quorate.protocol.snapshot.SnapshotSource;
import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.protocol.txn.DigestAt;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeBuilder;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Fuzz targets for snapshots, as files and as the stream after a SNAP packet.
final class SnapshotTargets {
    /// A tree stores each znode in several sorted collections.
    private static final long TREE_BYTES_PER_BYTE = 256;

    private static final Zxid NAMED = new Zxid(0x5_0000_0010L);

    private SnapshotTargets() {}

    /// An input is a whole file. It is read to the end only if its checksums are valid.
    static void file(byte[] bytes) throws Exception {
        decode(bytes, SnapshotDecoder::forFile);
        tree(bytes, SnapshotDecoder::forFile);
    }

    /// An input is the stream after a SNAP packet.
    static void stream(byte[] bytes) throws Exception {
        decode(bytes, SnapshotDecoder::forStream);
        tree(bytes, SnapshotDecoder::forStream);
    }

    /// An input is the body of a file. The header and valid checksums are added.
    static void body(byte[] body) throws Exception {
        file(Checksums.snapshot(body, NAMED));
    }

    private static void decode(byte[] bytes, BiFunction<SnapshotSink, Integer, SnapshotDecoder> format)
            throws Exception {
        SnapshotContent whole = GuardedDecoder.decodeOrNull(bytes, () -> SnapshotContent.whole(bytes, format));
        SnapshotContent cut = SnapshotContent.cut(bytes, format);
        DeepEquality.check(whole == null, cut == null);
        if (whole != null && cut != null) {
            DeepEquality.check(whole.consumed, cut.consumed);
            DeepEquality.check(whole.recordedDigest, cut.recordedDigest);
            if (whole.finished) {
                SnapshotContent again =
                        SnapshotContent.whole(encoded(SnapshotEncoder.forStream(whole)), SnapshotDecoder::forStream);
                DeepEquality.check(whole.sessions, again.sessions);
                DeepEquality.check(whole.znodes, again.znodes);
            }
        }
    }

    /// A tree that was decoded must survive encoding and decoding.
    private static void tree(byte[] bytes, BiFunction<SnapshotSink, Integer, SnapshotDecoder> format) throws Exception {
        Tree tree = GuardedDecoder.decodeWithin(
                GuardedDecoder.CONSTANT_BYTES + TREE_BYTES_PER_BYTE * bytes.length,
                MalformedException.class,
                () -> treeOf(bytes, format, NAMED));
        if (tree != null) {
            checkWritten(tree);
        }
    }

    private static Tree treeOf(byte[] bytes, BiFunction<SnapshotSink, Integer, SnapshotDecoder> format, Zxid zxid) {
        TreeBuilder builder = new TreeBuilder();
        SnapshotDecoder decoder = format.apply(builder, JuteReader.MAX_BUFFER_BYTES);
        decoder.feed(bytes, 0, bytes.length);
        if (!decoder.isComplete()) {
            throw new MalformedException("it ends in the middle");
        }
        return builder.build(zxid);
    }

    /// A snapshot of `tree` must give the same tree.
    static void checkWritten(Tree tree) {
        Tree again =
                treeOf(encoded(SnapshotEncoder.forFile(tree, Sections.ALL)), SnapshotDecoder::forFile, tree.zxid());
        if (!tree.contentEquals(again)) {
            throw new AssertionError("wrote " + tree + ", and then read " + again);
        }
    }

    private static byte[] encoded(SnapshotEncoder encoder) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        encoder.forEachRemaining(bytes::writeBytes);
        return bytes.toByteArray();
    }

    /// Records the whole content of a snapshot, in order.
    private static final class SnapshotContent implements SnapshotSink, SnapshotSource {
        private final List<Map.Entry<SessionId, Integer>> sessions = new ArrayList<>();
        private final List<ZnodeImage> znodes = new ArrayList<>();
        private @Nullable DigestAt recordedDigest;
        private int consumed;
        private boolean finished;

        static SnapshotContent whole(byte[] bytes, BiFunction<SnapshotSink, Integer, SnapshotDecoder> format) {
            SnapshotContent content = new SnapshotContent();
            SnapshotDecoder decoder = format.apply(content, JuteReader.MAX_BUFFER_BYTES);
            content.consumed = decoder.feed(bytes, 0, bytes.length);
            content.finished = decoder.isComplete();
            return content;
        }

        /// Decodes in pieces. Returns null if the input is rejected.
        static @Nullable SnapshotContent cut(byte[] bytes, BiFunction<SnapshotSink, Integer, SnapshotDecoder> format) {
            SnapshotContent content = new SnapshotContent();
            SnapshotDecoder decoder = format.apply(content, JuteReader.MAX_BUFFER_BYTES);
            try {
                for (int length : Pieces.of(bytes)) {
                    int taken = decoder.feed(bytes, content.consumed, length);
                    content.consumed += taken;
                    DeepEquality.check(true, taken == length || (taken >= 0 && taken < length && decoder.isComplete()));
                    if (taken < length) {
                        break;
                    }
                }
            } catch (MalformedException e) {
                return null;
            }
            return content;
        }

        @Override
        public void session(SessionId session, int timeoutMillis) {
            sessions.add(Map.entry(session, timeoutMillis));
        }

        @Override
        public void znode(ZnodeImage znode) {
            znodes.add(znode);
        }

        @Override
        public void digest(Zxid zxid, TxnDigest digest) {
            recordedDigest = new DigestAt(zxid, digest);
        }

        @Override
        public Zxid zxid() {
            return NAMED;
        }

        @Override
        public Iterable<Map.Entry<SessionId, Integer>> sessions() {
            return sessions;
        }

        @Override
        public int sessionCount() {
            return sessions.size();
        }

        @Override
        public Iterator<ZnodeImage> znodes() {
            return znodes.iterator();
        }

        @Override
        public TxnDigest digest() {
            return new TxnDigest(2, 0);
        }
    }
}
