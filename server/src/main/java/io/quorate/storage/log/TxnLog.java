package io.quorate.storage.log;

import io.quorate.model.Invariant;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.StorageFailure.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.Adler32;
import org.jspecify.annotations.Nullable;

/// Appends txns to the log. For the storage thread only.
///
/// The first flush after a start, a roll or a truncation creates a new file, so a file of an earlier process is
/// never appended to. A file gets its name only after that flush, because ZooKeeper does not start on a log without
/// a header. The first disk failure is permanent: all later calls fail too.
public final class TxnLog {
    /// ZooKeeper extends a file when fewer bytes than this remain.
    private static final int MIN_FREE_BYTES = 4096;

    /// The name of a file before its first flush. It is always the same, as earlier releases do not delete it from a
    /// separate `dataLogDir`.
    private static final String UNFINISHED = "unfinished-log";

    private static final int INITIAL_BUFFER_BYTES = 4 * 1024;

    /// A larger txn is passed to a buffered output as it is.
    private static final int MAX_COPIED_BYTES = 1024;

    private final Disk disk;
    private final Path directory;
    private final LogSettings settings;
    private final Runnable onNewFile;
    private final JuteWriter records = new JuteWriter(INITIAL_BUFFER_BYTES);
    private final Adler32 adler = new Adler32();
    private final RecentOffsets offsets = new RecentOffsets();

    /// The encoded txns of the next flush, and the size of their records.
    private final List<byte[]> unwritten = new ArrayList<>();

    private long unwrittenBytes;

    private @Nullable Precondition precondition;
    private @Nullable Zxid last;
    private @Nullable Zxid firstUnwritten;

    /// Read by any thread.
    private volatile Zxid durable = Zxid.UNKNOWN;

    private Disk.@Nullable Output file;
    private @Nullable Path filePath;
    private long fileUsedBytes;
    private long fileSizeBytes;
    private @Nullable StorageFailure failure;

    /// The first file of the history, if this process created it. Read by any thread.
    private volatile @Nullable Path firstFile;

    /// The part of the open file that holds no txns yet. Read by any thread.
    private volatile long preallocatedBytes;

    private volatile Consumer<LogFile> suspects = log -> {};

    /// Work that must be durable before the next log file is created.
    public interface Precondition {
        void establish() throws IOException;
    }

    /// @param onNewFile runs when the first txns of a file are durable, before {@link #flush} returns
    public TxnLog(Disk disk, Path directory, LogSettings settings, Runnable onNewFile) {
        this.onNewFile = onNewFile;
        this.disk = disk;
        this.directory = directory;
        this.settings = settings;
    }

    /// Appends `txn`, which is durable after the next {@link #flush}. Flushes by itself when the batch is full.
    ///
    /// @throws Invariant.ViolationException if `txn` does not follow the previous txn
    public void append(LoggedTxn txn) {
        if (add(txn)) {
            flush();
        }
    }

    /// Like {@link #append}, but never flushes.
    ///
    /// @return whether the caller must {@link #flush} before it adds more
    public boolean add(LoggedTxn txn) {
        checkUsable();
        Zxid zxid = txn.zxid();
        byte[] entry = txn.encoded();
        Zxid previous = last;
        if (previous == null) {
            throw Invariant.violation("%s is appended before the log has been loaded", zxid);
        }
        if (!zxid.follows(previous)) {
            throw Invariant.violation("%s is appended to a log that ends at %s", zxid, previous);
        }
        if (entry.length == 0 || entry.length > settings.maxRecordBytes()) {
            throw Invariant.violation(
                    "txn %s has %s bytes, expected 1 to %s", zxid, entry.length, settings.maxRecordBytes());
        }
        unwritten.add(entry);
        unwrittenBytes += LogFile.RECORD_HEADER_BYTES + entry.length + 1L;
        if (firstUnwritten == null) {
            firstUnwritten = zxid;
        }
        last = zxid;
        return unwrittenBytes >= LogFile.BATCH_BYTES;
    }

    /// Returns once all appended txns are durable.
    ///
    /// @return the last durable zxid
    /// @throws StorageFailure if the disk fails; there is no retry
    public Zxid flush() {
        checkUsable();
        Zxid first = firstUnwritten;
        if (first == null) {
            return durable;
        }
        boolean isNewFile = file == null;
        try {
            Disk.Output output = file;
            if (output == null) {
                LogFile newFile = LogFile.named(directory, first);
                output = createFile(newFile);
                write(output);
                sync(output);
                disk.rename(directory.resolve(UNFINISHED), newFile.path());
                // The records of a new file are durable only once its directory entry is.
                syncDirectory();
            } else {
                write(output);
                sync(output);
            }
        } catch (IOException cause) {
            throw fail("cannot write to the log file " + filePath, cause);
        }
        if (last != null) {
            durable = last;
        }
        if (isNewFile) {
            onNewFile.run();
        }
        if (settings.logSizeLimitBytes() > 0 && fileUsedBytes > settings.logSizeLimitBytes()) {
            closeFile();
        }
        return durable;
    }

    /// Flushes and closes the current file. The next txn starts a new one.
    public void roll() {
        flush();
        closeFile();
    }

    public RecentOffsets offsets() {
        return offsets;
    }

    /// The last durable zxid. Any thread may ask.
    public Zxid durable() {
        return durable;
    }

    /// Opens the txns after `from`, up to `upTo`. `from` need not be in the log; `upTo` must be a later,
    /// durable txn. Any thread may call this.
    public HistoryReader history(Zxid from, Zxid upTo) throws IOException {
        return new HistoryReader(
                disk, LogFile.in(disk, directory), settings.maxRecordBytes(), firstFile, from, upTo, suspects);
    }

    /// @param consumer is told of a file that a {@link HistoryReader} could not read to its end; must not block
    public void reportSuspectsTo(Consumer<LogFile> consumer) {
        suspects = consumer;
    }

    /// The part of the open file's size that holds no txns yet. Any thread may ask.
    public long preallocatedBytes() {
        return preallocatedBytes;
    }

    /// Flushes, and rejects appends until {@link #continueAfter}.
    public void stop() {
        roll();
        last = null;
    }

    /// Continues the log in a new file after `zxid`, which must be durable.
    public void continueAfter(Zxid zxid) {
        Invariant.check(
                file == null && firstUnwritten == null, "the log continues after %s in the middle of a file", zxid);
        last = zxid;
        durable = zxid;
        precondition = null;
        offsets.clear();
    }

    /// Undoes {@link #stop}, if the files have not changed since.
    public void resume() {
        last = durable;
    }

    /// Runs `newPrecondition` before the next file is created.
    public void require(Precondition newPrecondition) {
        precondition = newPrecondition;
    }

    /// Runs it now, unless it has run.
    public void establishPrecondition() {
        try {
            if (precondition != null) {
                precondition.establish();
                precondition = null;
            }
        } catch (IOException cause) {
            throw fail("cannot write the first snapshot", cause);
        }
    }

    /// Whether the disk has failed.
    public boolean hasFailed() {
        return failure != null;
    }

    private Disk.Output createFile(LogFile newFile) throws IOException {
        filePath = newFile.path();
        establishPrecondition();
        Invariant.check(!disk.exists(newFile.path()), "%s exists although %s is new", newFile, newFile.first());
        boolean isSyncedAndExtended = settings.forceSync() && settings.preallocBytes() > 0;
        Path unfinished = directory.resolve(UNFINISHED);
        Disk.Output output = isSyncedAndExtended ? disk.createLog(unfinished) : disk.create(unfinished);
        file = output;
        Zxid previous = Zxid.max(durable, Zxid.ZERO);
        if (previous.equals(Zxid.ZERO)) {
            firstFile = newFile.path();
        }
        fileUsedBytes = 0;
        fileSizeBytes = LogFile.HEADER_BYTES;
        // Extend the file first, so that sectors lost in a crash read as zeros; see LogTail.
        preallocate(output, LogFile.HEADER_BYTES + unwrittenBytes);
        output.write(LogFile.header(LogFile.VERSION, previous), 0, LogFile.HEADER_BYTES);
        fileUsedBytes = LogFile.HEADER_BYTES;
        return output;
    }

    private void write(Disk.Output output) throws IOException {
        preallocate(output, fileUsedBytes + unwrittenBytes);
        for (byte[] entry : unwritten) {
            writeRecord(output, entry);
        }
        passRecords(output);
        offsets.onWrite(LogReader.zxidOf(unwritten.getFirst()), fileUsedBytes, unwrittenBytes);
        fileUsedBytes += unwrittenBytes;
        preallocatedBytes = Math.max(0, fileSizeBytes - fileUsedBytes);
        unwritten.clear();
        unwrittenBytes = 0;
        firstUnwritten = null;
    }

    private void writeRecord(Disk.Output output, byte[] entry) throws IOException {
        adler.reset();
        adler.update(entry);
        records.writeLong(adler.getValue());
        records.writeInt(entry.length);
        if (entry.length > MAX_COPIED_BYTES && output.isBuffered()) {
            passRecords(output);
            output.write(entry, 0, entry.length);
        } else {
            records.writeBytes(entry);
        }
        records.writeByte(LogFile.END_OF_RECORD);
    }

    private void passRecords(Disk.Output output) throws IOException {
        output.write(records.buffer(), 0, records.size());
        records.reset();
    }

    private void preallocate(Disk.Output output, long neededBytes) throws IOException {
        if (settings.preallocBytes() <= 0 || neededBytes + MIN_FREE_BYTES < fileSizeBytes) {
            return;
        }
        while (neededBytes + MIN_FREE_BYTES >= fileSizeBytes) {
            fileSizeBytes += settings.preallocBytes();
        }
        output.extendTo(fileSizeBytes);
    }

    private void sync(Disk.Output output) throws IOException {
        if (settings.forceSync()) {
            output.sync();
        }
    }

    private void syncDirectory() throws IOException {
        if (settings.forceSync()) {
            disk.syncDirectory(directory);
        }
    }

    private void closeFile() {
        Disk.Output output = file;
        if (output == null) {
            return;
        }
        try {
            // Frees the preallocated space. This need not be durable.
            output.truncateTo(fileUsedBytes);
            output.close();
        } catch (IOException cause) {
            throw fail("cannot close the log file " + filePath, cause);
        }
        file = null;
        filePath = null;
        preallocatedBytes = 0;
    }

    private void checkUsable() {
        if (failure != null) {
            throw new StorageFailure(Kind.LOG, "the log cannot be used any more", failure);
        }
    }

    private StorageFailure fail(String message, IOException cause) {
        failure = new StorageFailure(Kind.LOG, message, cause);
        return failure;
    }
}
