package io.quorate.acceptance.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.Lease;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;

/// One turn of a contender for the lock. The holder stores its fencing token in the znode {@link #STORE}.
///
/// @param validity whether the client promises that it has the lock now; once false, it stays false
/// @param writer throws unless the servers confirm that the holder's znode exists
record Hold(long token, BooleanSupplier validity, Callable<byte[]> reader, Writer writer) {
    static final String LOCK = "/locks/report";
    static final String STORE = "/token";

    interface Writer {
        void write(byte[] value) throws Exception;
    }

    static Hold of(Lease lease) {
        return new Hold(
                lease.fencingToken(),
                lease::isValid,
                () -> lease.guard().getData(STORE).orElseThrow(),
                value -> lease.guard().setData(STORE, value));
    }

    boolean isValid() {
        return validity.getAsBoolean();
    }

    long readStore() throws Exception {
        return Long.parseLong(new String(reader.call(), UTF_8));
    }

    void writeStore() throws Exception {
        writer.write(encode(token));
    }

    static byte[] encode(long token) {
        return Long.toString(token).getBytes(UTF_8);
    }
}
