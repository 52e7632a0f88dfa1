package io.quorate.benchmark.ensemble;

/// The proxies between the servers of an ensemble.
sealed interface Network extends AutoCloseable permits EmulatedWan, EtcdNetwork {
    /// Silently stops all traffic between this server and the others.
    void isolate(int id);

    /// Ends the isolation. The isolated server must have exited.
    void heal();

    @Override
    void close();
}
