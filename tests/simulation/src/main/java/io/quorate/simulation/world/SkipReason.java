package io.quorate.simulation.world;

import io.quorate.simulation.report.Counters;

/// Why a planned fault is not injected. `docs/simulation.md` lists the exemptions: the faults that
/// are possible, but beyond what an ensemble guarantees or what the simulation can check.
enum SkipReason {
    // The fault is impossible now.
    SERVER_DOWN("the server is down"),
    SERVER_UP("the server runs or is starting"),
    NO_LINK("both ends are the same server"),
    NO_FILE("there is no such file"),
    NO_COPY("there is no copy"),
    FAULTS_ENDED("the storm is over"),
    NOT_LOST("the running servers are a quorum"),
    NOT_REACHED("the server has not reached that point"),

    // Exemptions.
    ZOOKEEPER("the server is a model of ZooKeeper"),
    NO_HEALING("not all servers heal"),
    DISK_ERRORS("the disk has errors"),
    NOT_INTACT("the disk has lost data before"),
    NO_INTACT_QUORUM("the intact disks would be no quorum"),
    OTHER_LOSS("a server has not healed yet"),
    DEPOSED_LEADER("a deposed leader runs, and not all servers heal"),
    AFTER_RECOVERY("the ensemble was recovered"),
    NO_SURVIVOR("no voter with a history is left"),
    NO_VOTER("the server is no voter"),
    COPY_WITHOUT_HISTORY("the copy has no whole history"),
    NO_WITNESS("a quorum would not know of the loss"),
    HIDES_DAMAGE("it hides earlier damage"),
    LOST_ID("the server would lose its history's id"),
    EPOCH_FILE("the epoch file looks valid"),
    LOOKS_LIKE_CRASH("it looks like an interrupted write");

    private final String text;

    SkipReason(String text) {
        this.text = text;
    }

    void count(World world, String fault) {
        world.count(Counters.SKIPPED + fault + ": " + text);
    }
}
