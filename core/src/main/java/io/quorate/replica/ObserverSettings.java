package io.quorate.replica;

/// How observers choose a server to follow.
///
/// @param delayMillis the maximum random delay before an observer that lost its link looks for a leader again
/// @param masters whether observers connect to followers (observer masters) instead of the leader
/// @param roundDelayMillis the maximum additional delay after an observer has tried all observer masters
public record ObserverSettings(int delayMillis, boolean masters, int roundDelayMillis) {
    /// ZooKeeper's defaults.
    public static final ObserverSettings DEFAULT = new ObserverSettings(200, false, 0);
}
