package io.quorate.storage.log;

import io.quorate.model.Zxid;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.storage.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.Adler32;

/// Looks past damage in a log file, to tell an operator how much a cut loses.
public final class IntactRecords {
    private IntactRecords() {}

    /// The highest zxid that the file is known to have had. Skips records with a wrong checksum, and ends at a damaged
    /// length.
    public static Zxid lastZxid(Disk disk, LogFile file, int maxRecordBytes) throws IOException {
        Zxid last = file.first();
        try (LogReader reader = LogReader.open(disk, file, maxRecordBytes)) {
            for (byte[] txn = reader.nextUnverified(); txn != null; txn = reader.nextUnverified()) {
                Adler32 adler = new Adler32();
                adler.update(txn);
                if (adler.getValue() == reader.checksum()) {
                    last = Zxid.max(last, new Zxid(ByteBuffer.wrap(txn).getLong(TxnCodec.ZXID_OFFSET)));
                }
            }
        }
        return last;
    }
}
