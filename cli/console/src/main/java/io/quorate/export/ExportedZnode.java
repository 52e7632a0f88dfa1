package io.quorate.export;

import io.quorate.model.Acl;
import io.quorate.model.Stat;
import java.util.List;

/// A znode in an exported file.
///
/// @param counter the number of its next sequential child; negative if creating its children leads to that number
public record ExportedZnode(String path, byte[] data, List<Acl> acl, int counter) {
    public static ExportedZnode of(String path, byte[] data, List<Acl> acl, Stat stat) {
        return new ExportedZnode(path, data, acl, counter(stat) == stat.numChildren() ? -1 : counter(stat));
    }

    /// How many children were ever created.
    static int counter(Stat stat) {
        return (int) (((long) stat.cversion() + stat.numChildren()) / 2);
    }
}
