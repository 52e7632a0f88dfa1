package io.quorate.protocol.snapshot;

import io.quorate.model.Acl;
import io.quorate.model.StoredStat;
import io.quorate.protocol.JuteWriter;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Iterates over znodes, the root first and parents before children. It decodes only the fields that the caller
/// asks for, so that writing a snapshot has little effect on clients.
public interface ZnodeCursor {
    /// Moves to the next znode. The first call moves to the root.
    ///
    /// @return false if there are no more znodes
    boolean advance();

    /// The ACL of the current znode; null as in {@link ZnodeImage}.
    @Nullable
    List<Acl> acl();

    StoredStat stat();

    /// Writes `ustring path, buffer data`.
    void writePathAndData(JuteWriter out);

    /// Returns a cursor over `images`.
    static ZnodeCursor of(Iterator<ZnodeImage> images) {
        return new ZnodeCursor() {
            private @Nullable ZnodeImage current;

            private ZnodeImage current() {
                return Objects.requireNonNull(current, "advance first");
            }

            @Override
            public boolean advance() {
                current = images.hasNext() ? images.next() : null;
                return current != null;
            }

            @Override
            public @Nullable List<Acl> acl() {
                return current().acl();
            }

            @Override
            public StoredStat stat() {
                return current().stat();
            }

            @Override
            public void writePathAndData(JuteWriter out) {
                out.writeString(current().path());
                out.writeBuffer(current().data());
            }
        };
    }
}
