package io.quorate.benchmark.ensemble;

/// What can happen to one server of an ensemble.
public enum Fault {
    /// SIGTERM.
    STOPPED,
    /// SIGKILL.
    KILLED,
    /// SIGSTOP.
    FROZEN,
    /// Nothing passes between the server and its peers, and no connection is reset.
    PARTITIONED,
    /// No flush returns.
    DISK_HANGS;

    /// Three servers, with proxies or a faulty disk only if this fault needs them.
    public EnsembleSpec spec() {
        return switch (this) {
            case STOPPED, KILLED, FROZEN -> EnsembleSpec.ENSEMBLE;
            case PARTITIONED -> EnsembleSpec.ENSEMBLE.withProxies();
            case DISK_HANGS -> EnsembleSpec.ENSEMBLE.withFaultyDisks();
        };
    }
}
