package io.quorate.protocol.peer;

/// An election message: the sender's state, its vote, and the text of its configuration.
///
/// @param formatVersion 0 before 3.4.6, 1 with a version field, 2 with a configuration
/// @param config empty if the format has none
/// @param suspectsLeader whether the sender still follows the leader in `vote`, but has stopped receiving its packets
/// @param proposedConfig empty unless the vote is for a server that is a voter only in this configuration
public record ElectionNotification(
        ServerState state,
        Vote vote,
        int formatVersion,
        String config,
        PeerCapabilities capabilities,
        boolean suspectsLeader,
        PeerReport report,
        String proposedConfig) {
    public ElectionNotification(
            ServerState state,
            Vote vote,
            int formatVersion,
            String config,
            PeerCapabilities capabilities,
            boolean suspectsLeader,
            PeerReport report) {
        this(state, vote, formatVersion, config, capabilities, suspectsLeader, report, "");
    }

    /// As ZooKeeper sends it.
    public ElectionNotification(ServerState state, Vote vote, int formatVersion, String config) {
        this(state, vote, formatVersion, config, PeerCapabilities.NONE, false, PeerReport.NONE);
    }
}
