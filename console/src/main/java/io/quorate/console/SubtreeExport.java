package io.quorate.console;

import io.quorate.admin.Fields;
import io.quorate.export.ExportFormat;
import io.quorate.export.ExportWriter;
import io.quorate.export.ExportedZnode;
import io.quorate.model.Acl;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

/// A subtree as an exported file. Ephemerals and system znodes are left out.
record SubtreeExport(String path, List<Subtree.Copy> copies) {
    /// The whole file in memory, until `Console` calls {@link ZnodeRoutes#export}.
    Fields fields() {
        List<Fields> znodes = new ArrayList<>();
        for (Subtree.Copy copy : copies) {
            ExportedZnode znode = copy.znode();
            if (!copy.ephemeral() && !ZnodePaths.isWithin(znode.path(), ZnodePaths.SYSTEM)) {
                Fields fields = new Fields().with("path", znode.path());
                ZnodePages.content(znode.data())
                        .values()
                        .forEach((name, value) -> fields.with(name.equals("text") ? "data" : name, value));
                if (!znode.acl().equals(Acl.OPEN)) {
                    fields.with("acl", AclLines.of(znode.acl()));
                }
                znodes.add(znode.counter() < 0 ? fields : fields.with("counter", znode.counter()));
            }
        }
        return new Fields().with("path", path).with("znodes", znodes);
    }

    /// The text is never in memory as a whole: it is larger than the znodes.
    void writeTo(OutputStream out) throws IOException {
        try (ExportWriter writer = new ExportWriter(
                ExportFormat.JSON.factory().createGenerator(out).useDefaultPrettyPrinter(), path)) {
            for (Subtree.Copy copy : copies) {
                if (!copy.ephemeral() && !ZnodePaths.isWithin(copy.znode().path(), ZnodePaths.SYSTEM)) {
                    writer.write(copy.znode());
                }
            }
        }
    }
}
