package io.quorate.acceptance.soak.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.Lease;

/// One turn of a contender for the lock. The holder stores its fencing token in the znode {@link #STORE}.
interface Hold {
    String LOCK = "/locks/report";
    String STORE = "/token";

    long token();

    /// Whether the client promises that it has the lock now. Once false, it stays false.
    boolean isValid();

    long readStore() throws Exception;

    /// Throws unless the servers confirm that the holder's znode exists.
    void writeStore() throws Exception;

    static byte[] encode(long token) {
        return Long.toString(token).getBytes(UTF_8);
    }

    static long decode(byte[] data) {
        return Long.parseLong(new String(data, UTF_8));
    }

    /// A hold of Quorate's client.
    record Leased(Lease lease) implements Hold {
        @Override
        public long token() {
            return lease.fencingToken();
        }

        @Override
        public boolean isValid() {
            return lease.isValid();
        }

        @Override
        public long readStore() throws InterruptedException {
            return decode(lease.guard().getData(STORE).orElseThrow());
        }

        @Override
        public void writeStore() throws InterruptedException {
            lease.guard().setData(STORE, encode(token()));
        }
    }
}
