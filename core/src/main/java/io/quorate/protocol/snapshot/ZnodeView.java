package io.quorate.protocol.snapshot;

import io.quorate.model.Acl;
import io.quorate.model.StoredStat;
import io.quorate.protocol.JuteWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A znode as a snapshot needs it. A view may decode only the fields that the caller asks for, so that writing a
/// snapshot has little effect on clients.
public interface ZnodeView {
    /// Null as in {@link ZnodeImage}.
    @Nullable
    List<Acl> acl();

    StoredStat stat();

    /// Writes `ustring path, buffer data`.
    void writePathAndData(JuteWriter out);
}
