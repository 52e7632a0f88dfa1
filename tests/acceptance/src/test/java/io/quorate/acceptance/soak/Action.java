package io.quorate.acceptance.soak;

/// What a step does. {@link Steps} carries it out.
enum Action {
    UPGRADE(Stops.ALL),
    POWER_FAILURE(Stops.ALL),
    ENSEMBLE_RESTORE(Stops.ALL),

    KILL(Stops.THE_TARGET),
    RESTART(Stops.THE_TARGET),
    FREEZE(Stops.NOT_THE_LONG_LIVED),
    NO_QUORUM(Stops.NOT_THE_LONG_LIVED),

    PARTITION(Stops.NOT_THE_LONG_LIVED),
    CANNOT_SEND(Stops.NOT_THE_LONG_LIVED),
    CANNOT_RECEIVE(Stops.NOT_THE_LONG_LIVED),
    RESETS(Stops.NOT_THE_LONG_LIVED),
    SLOW_LINKS(Stops.NOT_THE_LONG_LIVED),
    CLIENTS_CUT_OFF(Stops.NOT_THE_LONG_LIVED),
    SESSION_EXPIRY(Stops.NOT_THE_LONG_LIVED),

    HANGING_DISK(Stops.NOT_THE_LONG_LIVED),
    SLOW_DISK(Stops.NOT_THE_LONG_LIVED),
    DAMAGED_FILE(Stops.THE_TARGET),
    LOST_DISK(Stops.THE_TARGET),

    FIVE_SERVERS(Stops.THE_TARGET),
    OBSERVER(Stops.NOT_THE_LONG_LIVED),
    BACKUP(Stops.NOT_THE_LONG_LIVED),
    SNAPSHOT_RESTORE(Stops.NOT_THE_LONG_LIVED);

    /// Whose processes an action may end.
    enum Stops {
        /// Such an action belongs to the opening.
        ALL,
        /// The target must not be the long-lived server.
        THE_TARGET,
        /// The target may be any server.
        NOT_THE_LONG_LIVED
    }

    final Stops stops;

    Action(Stops stops) {
        this.stops = stops;
    }
}
