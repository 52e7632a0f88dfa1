package io.quorate.protocol.snapshot;

import io.quorate.model.Acl;
import io.quorate.model.Invariant;
import io.quorate.model.SessionId;
import io.quorate.protocol.AclCodec;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.txn.TxnDigest;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.zip.Adler32;
import org.jspecify.annotations.Nullable;

/// Encodes a snapshot in chunks, on demand. A chunk has about 64 KiB, plus at most one znode, and belongs to
/// the caller. Not thread-safe.
///
/// The znodes are traversed twice, because the table of distinct ACLs precedes them in the output.
public final class SnapshotEncoder implements Iterator<byte[]> {
    private static final int CHUNK_BYTES = 64 * 1024;
    private static final int SLACK_BYTES = 4 * 1024;

    private enum Stage {
        HEADER,
        SESSIONS,
        ACLS,
        ZNODES,
        DONE
    }

    /// The optional sections after the znodes in a file. ZooKeeper reads the sections that its own settings
    /// enable, regardless of what the file contains.
    public record Sections(boolean digest, boolean lastZxid) {
        public static final Sections ALL = new Sections(true, true);
    }

    private final SnapshotSource source;
    private final boolean isFile;
    private final Sections sections;
    private final JuteWriter out = new JuteWriter(CHUNK_BYTES + SLACK_BYTES);
    private final Adler32 checksum = new Adler32();
    private final Iterator<Map.Entry<SessionId, Integer>> sessions;
    private final Map<List<Acl>, Long> aclIndexes = new LinkedHashMap<>();
    private Iterator<Map.Entry<List<Acl>, Long>> acls = Collections.emptyIterator();
    private Iterator<? extends ZnodeView> znodes = Collections.emptyIterator();
    private Stage stage = Stage.HEADER;
    private int sessionsWritten;
    /// The position in the current chunk up to which the checksum is computed.
    private int checksumPosition;
    /// Caches the ACL of the previous znode and its index: neighbors usually share an ACL, and hashing one is
    /// slow.
    private @Nullable List<Acl> lastAcl;

    private long lastAclIndex = SnapshotFormat.NO_ACL_INDEX;

    private SnapshotEncoder(SnapshotSource source, boolean isFile, Sections sections) {
        this.source = source;
        this.isFile = isFile;
        this.sections = sections;
        this.sessions = source.sessions().iterator();
    }

    /// Creates an encoder for a file: header, znodes, checksums, and the given optional sections.
    public static SnapshotEncoder forFile(SnapshotSource source, Sections sections) {
        return new SnapshotEncoder(source, true, sections);
    }

    /// Creates an encoder for the stream that follows a SNAP packet.
    public static SnapshotEncoder forStream(SnapshotSource source) {
        return new SnapshotEncoder(source, false, Sections.ALL);
    }

    @Override
    public boolean hasNext() {
        return stage != Stage.DONE;
    }

    @Override
    public byte[] next() {
        return nextInPlace().toByteArray();
    }

    /// Returns the next chunk without copying it; the next call overwrites it. Copying the chunks of a whole
    /// tree triples the number of GC pauses.
    public JuteWriter nextInPlace() {
        if (!hasNext()) {
            throw new NoSuchElementException("the snapshot has been written");
        }
        out.reset();
        checksumPosition = 0;
        while (stage != Stage.DONE && out.size() < CHUNK_BYTES) {
            writeNextRecord();
        }
        updateChecksum();
        return out;
    }

    private void writeNextRecord() {
        switch (stage) {
            case HEADER -> writeHeader();
            case SESSIONS -> writeSession();
            case ACLS -> writeAcl();
            case ZNODES -> writeZnode();
            case DONE -> throw Invariant.violation("nothing is written after the end of a snapshot");
        }
    }

    private void writeHeader() {
        if (isFile) {
            out.writeInt(SnapshotFormat.MAGIC);
            out.writeInt(SnapshotFormat.VERSION);
            out.writeLong(SnapshotFormat.DATABASE);
        }
        out.writeInt(source.sessionCount());
        stage = Stage.SESSIONS;
    }

    private void writeSession() {
        if (sessions.hasNext()) {
            Map.Entry<SessionId, Integer> session = sessions.next();
            out.writeLong(session.getKey().value());
            out.writeInt(session.getValue());
            sessionsWritten++;
            return;
        }
        Invariant.check(
                sessionsWritten == source.sessionCount(),
                "the snapshot declares %s sessions but contains %s",
                source.sessionCount(),
                sessionsWritten);
        writeAclCount();
    }

    private void writeAclCount() {
        Iterator<? extends ZnodeView> firstPass = source.znodeViews();
        while (firstPass.hasNext()) {
            List<Acl> acl = firstPass.next().acl();
            if (acl != null && !acl.equals(lastAcl)) {
                aclIndexes.putIfAbsent(acl, SnapshotFormat.FIRST_ACL_INDEX + aclIndexes.size());
                lastAcl = acl;
            }
        }
        lastAcl = null;
        out.writeInt(aclIndexes.size());
        acls = aclIndexes.entrySet().iterator();
        znodes = source.znodeViews();
        stage = Stage.ACLS;
    }

    private void writeAcl() {
        if (acls.hasNext()) {
            Map.Entry<List<Acl>, Long> acl = acls.next();
            out.writeLong(acl.getValue());
            AclCodec.write(acl.getKey(), out);
        } else {
            stage = Stage.ZNODES;
        }
    }

    private void writeZnode() {
        if (znodes.hasNext()) {
            ZnodeView znode = znodes.next();
            znode.writePathAndData(out);
            out.writeLong(aclIndex(znode.acl()));
            StoredStatCodec.write(znode.stat(), out);
        } else {
            writeTrailer();
        }
    }

    private long aclIndex(@Nullable List<Acl> acl) {
        if (acl == null) {
            return SnapshotFormat.NO_ACL_INDEX;
        }
        if (!acl.equals(lastAcl)) {
            Long index = aclIndexes.get(acl);
            if (index == null) {
                throw Invariant.violation("the ACL %s was not seen in the first pass over the znodes", acl);
            }
            lastAcl = acl;
            lastAclIndex = index;
        }
        return lastAclIndex;
    }

    private void writeTrailer() {
        out.writeString(SnapshotFormat.END_OF_ZNODES);
        if (isFile) {
            writeSeal();
            writeSections();
        } else {
            out.writeString(SnapshotFormat.SIGNATURE);
        }
        stage = Stage.DONE;
    }

    private void writeSections() {
        if (sections.digest()) {
            TxnDigest digest = source.digest();
            out.writeLong(source.zxid().value());
            out.writeInt(digest.version());
            out.writeLong(digest.treeDigest());
            writeSeal();
        }
        if (sections.lastZxid()) {
            out.writeLong(source.zxid().value());
            writeSeal();
        }
    }

    /// Writes the checksum of all bytes so far, including earlier seals.
    private void writeSeal() {
        updateChecksum();
        out.writeLong(checksum.getValue());
        out.writeString(SnapshotFormat.SEAL_MARK);
    }

    private void updateChecksum() {
        checksum.update(out.buffer(), checksumPosition, out.size() - checksumPosition);
        checksumPosition = out.size();
    }
}
