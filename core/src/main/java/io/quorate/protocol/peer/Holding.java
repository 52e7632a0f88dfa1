package io.quorate.protocol.peer;

import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;

/// What an operator needs to choose between two histories.
///
/// @param lastWrite the last txn in which a client has changed a znode; without details, the last txn
/// @param lastWriteMillis when that was, since 1970; 0 if unknown
/// @param znodes 0 if unknown
public record Holding(Zxid lastWrite, long lastWriteMillis, long znodes) {

    /// Of a server that has sent no details.
    public static Holding upTo(Zxid last) {
        return new Holding(last, 0, 0);
    }

    void write(JuteWriter out) {
        out.writeLong(lastWrite.value());
        out.writeLong(lastWriteMillis);
        out.writeLong(znodes);
    }

    static Holding read(JuteReader in) {
        return new Holding(new Zxid(in.readLong()), in.readLong(), in.readLong());
    }
}
