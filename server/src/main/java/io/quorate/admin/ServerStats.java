package io.quorate.admin;

import io.quorate.metrics.LearnerTimes;
import io.quorate.metrics.Measurements;
import io.quorate.metrics.PathUses;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.replica.Status;
import io.quorate.replica.Survey;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The server that is asked about. Every method may be called from any thread, and all but {@link #survey},
/// {@link #ephemeralsOf} and {@link #isResponsive} answer at once.
public interface ServerStats {
    /// Such as `3.9.6-quorate-0.1.0, built on 2026-11-22 00:00 UTC`.
    String version();

    Status status();

    /// Waits for the replica's turn, and takes from it as long as there are sessions and watches; null if the server is
    /// about to end.
    @Nullable
    Survey survey();

    /// The paths of its ephemeral znodes. Waits for the replica's turn, as {@link #survey} does, but takes nothing from
    /// it.
    List<String> ephemeralsOf(SessionId session);

    /// Those of all ports together, at this moment.
    Connections connections();

    Configured configured();

    /// Settings that have been changed since the start and count, by their keys, beside those of {@link #configured}.
    SortedMap<String, String> changedSettings();

    /// The text of the file that the server was started with, without its secrets; empty if there was none.
    String initialConfiguration();

    /// Who belongs to the ensemble by the configuration in force; empty for a server alone.
    List<Peer> peers();

    /// All that can be read.
    List<Quota> quotas();

    /// Null if there is none.
    @Nullable
    LastSnapshot lastSnapshot();

    /// What has been counted and timed besides.
    Measurements measurements();

    /// What this server's clients have read.
    PathUses reads();

    /// What has been written in the whole ensemble.
    PathUses writes();

    long uptimeMillis();

    /// Since this server became the leader; 0 if it is not.
    long leaderUptimeMillis();

    Sizes proposalSizes();

    /// Waits for the replica's turn, for some seconds at most.
    ///
    /// @return whether that came
    boolean isResponsive();

    long snapshotBytes();

    /// What the disk has left for the log.
    long freeLogBytes();

    /// Never waits for the disk.
    default DiskCondition diskCondition() {
        return DiskCondition.healthy();
    }

    long logBytes();

    /// ZooKeeper's bits for what is traced. Tools read and set them; nothing here is switched by them.
    AtomicLong traceMask();

    /// Forgets counters and latencies of the server as a whole.
    void resetTotals();

    /// Forgets counters and latencies of each connection.
    void resetConnections();

    /// Ends the session of a client that is connected here.
    void terminateSession(SessionId session);

    /// Ends the connection from `remote`. Its session may go on over another one.
    void terminateConnection(InetSocketAddress remote);

    /// Forgets counters and latencies of the connection from `remote`.
    void resetConnection(InetSocketAddress remote);

    /// Those that learn from this server and are in step.
    List<Observer> observers();

    /// How long each server takes that learns from this one, or has done so.
    LearnerTimes learnerTimes();

    /// Forgets what has passed between this server and each of them.
    void resetObservers();

    /// The settings `conf` shows.
    ///
    /// @param clientPort the bound port, -1 for none; likewise that for TLS alone
    /// @param backlog -1 for the platform's own
    /// @param member null for a server alone
    record Configured(
            int clientPort,
            int secureClientPort,
            Path snapshotDirectory,
            Path logDirectory,
            int tickMillis,
            int maxPerAddress,
            int minSessionTimeoutMillis,
            int maxSessionTimeoutMillis,
            int backlog,
            long serverId,
            @Nullable Membership member) {}

    /// The newest that is complete.
    ///
    /// @param takenSeconds when, since 1970
    record LastSnapshot(Zxid zxid, long takenSeconds) {}

    /// How much there may be in a subtree, and how much there is.
    ///
    /// @param prefix the path of its topmost znode
    /// @param countLimit of znodes, -1 for none; likewise that of their data
    record Quota(String prefix, long countLimit, long bytesLimit, long count, long bytes) {}

    /// One server of the ensemble.
    ///
    /// @param host the first of its names or addresses
    /// @param quorumAddresses `host:port`, likewise the others
    /// @param clientAddress empty if only its own file tells
    /// @param secureClientAddress the same for clients with TLS
    record Peer(
            long id,
            String host,
            List<String> quorumAddresses,
            List<String> electionAddresses,
            String clientAddress,
            String secureClientAddress,
            boolean votes) {}

    /// A server without a vote that learns from this one.
    ///
    /// @param establishedMillis when it came, since 1970
    /// @param queued what waits to be sent to it, in pieces
    /// @param received packets, likewise `sent`
    /// @param requests how many of those received were clients' requests
    /// @param lastZxid the last one it was told of; -1 before there was any
    record Observer(
            ServerId server,
            SocketAddress remote,
            long establishedMillis,
            int queued,
            long queuedBytes,
            long received,
            long sent,
            long requests,
            long lastZxid) {}

    /// What only a member of an ensemble has.
    record Membership(int initLimitTicks, int syncLimitTicks, int electionPort, int quorumPort) {}

    /// In bytes; -1 before there was anything.
    record Sizes(long last, long min, long max) {
        public static final Sizes NONE = new Sizes(-1, -1, -1);

        public Sizes and(long size) {
            return last < 0 ? new Sizes(size, size, size) : new Sizes(size, Math.min(min, size), Math.max(max, size));
        }
    }
}
