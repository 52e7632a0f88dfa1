package io.quorate.console;

import io.quorate.export.ExportFormat;
import io.quorate.export.ExportWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/// A subtree as an exported file. Ephemerals and system znodes are left out.
record SubtreeExport(String path, List<Subtree.Copy> copies) {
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
