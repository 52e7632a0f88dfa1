package io.quorate.protocol.snapshot;

import io.quorate.model.Acl;
import io.quorate.model.StoredStat;
import io.quorate.protocol.JuteWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One znode in a snapshot. The root's path is empty. `acl` is null for the system znodes of a new tree, which
/// are open to anyone. `data` must not be modified.
public record ZnodeImage(
        String path, byte @Nullable [] data, @Nullable List<Acl> acl, StoredStat stat) implements ZnodeView {
    @Override
    public void writePathAndData(JuteWriter out) {
        out.writeString(path);
        out.writeBuffer(data);
    }
}
