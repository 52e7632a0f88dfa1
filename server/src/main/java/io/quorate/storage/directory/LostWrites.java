package io.quorate.storage.directory;

import io.quorate.model.Zxid;
import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The note `replaced-Z-lostWrites`, which says that the files `replaced-Z-*` hold committed txns that the ensemble has
/// lost. The operator removes it with these files. The note `damaged-N-lostWrites` says the same of `damaged-N-*`.
public final class LostWrites {
    private static final Logger LOG = LoggerFactory.getLogger(LostWrites.class);

    static final String NOTE = "lostWrites";

    private final DataDirectory owner;
    private final Disk disk;
    private final Path directory;
    private volatile @Nullable String keptFiles;

    /// The snapshot whose installation must keep the old files. For the storage thread only.
    private @Nullable Zxid keptBy;

    LostWrites(DataDirectory owner, Disk disk, Path directory) {
        this.owner = owner;
        this.disk = disk;
        this.directory = directory;
    }

    /// Writes the note durably, and makes the installation of the snapshot at `snapshot` keep the old files.
    public void keep(Zxid committed, Zxid snapshot) {
        try {
            KeptSet set = KeptSet.forInstallation(owner, KeptSet.Kind.REPLACED, snapshot);
            writeNote((hasOtherNote(set, committed) ? set.next() : set).prefix(), committed);
        } catch (IOException failure) {
            throw new StorageFailure(StorageFailure.Kind.DIRECTORY, "cannot read " + directory, failure);
        }
        keptBy = snapshot;
    }

    private boolean hasOtherNote(KeptSet set, Zxid committed) throws IOException {
        String expected = textOf(committed);
        String found = new ChecksummedFile(disk, directory, set.prefix() + NOTE).readText(expected.length());
        return found != null && !found.equals(expected);
    }

    private static String textOf(Zxid committed) {
        return "committed " + committed + "\n";
    }

    /// Writes the note durably for the damaged files that are set aside next. The server then never deletes them.
    public void keepDamaged(Zxid committed, DataDirectory data) {
        try {
            writeNote(SetAside.next(data).prefix(), committed);
        } catch (IOException failure) {
            throw new StorageFailure(StorageFailure.Kind.DIRECTORY, "cannot list " + directory, failure);
        }
    }

    private synchronized void writeNote(String prefix, Zxid committed) {
        new ChecksummedFile(disk, directory, prefix + NOTE).write(textOf(committed));
        keptFiles = directory.resolve(prefix) + "*";
        LOG.error(
                "The ensemble has lost committed writes: the leader's history lacks this server's txn {}. Other servers"
                        + " have voted with older data, or this server's data is from elsewhere. It keeps its files as"
                        + " {}, and takes the leader's history",
                committed,
                keptFiles);
    }

    boolean takeKeptBy(Zxid snapshot) {
        boolean keeps = snapshot.equals(keptBy);
        keptBy = null;
        return keeps;
    }

    /// Looks for a note again. Any thread may call it.
    public synchronized void refresh() throws IOException {
        keptFiles = disk.list(directory).stream()
                .filter(name -> (SnapshotInstallation.isReplaced(name) || SetAside.isSetAside(name))
                        && name.endsWith("-" + NOTE))
                .findFirst()
                .map(name -> directory.resolve(name.substring(0, name.length() - NOTE.length())) + "*")
                .orElse(null);
    }

    /// A pattern for the files with lost writes; null if there are none. Does not block.
    public @Nullable String keptFiles() {
        return keptFiles;
    }
}
