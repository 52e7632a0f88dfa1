package io.quorate.simulation.plan;

/// Options that apply to all storms of a batch, regardless of their seeds.
///
/// @param zookeepers how many servers of each ensemble are ZooKeeper models
/// @param faulty whether the models have bugs
/// @param operators whether every storm has reconfigurations, instead of only some
/// @param busy the factor for the number of client requests
/// @param narrow whether states are large and the bandwidth is so low that snapshots take longer than
///     `initLimit`
/// @param disasters whether servers lose data in every storm, instead of only in some
public record StormOptions(
        int zookeepers, boolean faulty, boolean operators, int busy, boolean narrow, boolean disasters) {
    /// Only Quorate servers; the seed decides everything else.
    public static final StormOptions DEFAULT = new StormOptions(0, false, false, 1, false, false);

    public StormOptions {
        if (zookeepers < 0) {
            throw new IllegalArgumentException("--zookeepers is " + zookeepers + ", expected 0 or more");
        }
        if (zookeepers > 0 && operators) {
            throw new IllegalArgumentException("--operators and --zookeepers cannot be combined; omit one of them");
        }
        if (busy < 1) {
            throw new IllegalArgumentException("--busy is " + busy + ", expected 1 or more");
        }
    }

    /// Mixed ensembles of Quorate servers and ZooKeeper models.
    public static StormOptions mixed(int zookeepers, boolean faulty) {
        return new StormOptions(zookeepers, faulty, false, 1, false, false);
    }

    /// A copy with large states and low bandwidth.
    public StormOptions withLowBandwidth() {
        return new StormOptions(zookeepers, faulty, operators, busy, true, disasters);
    }

    /// A copy in which servers lose data in every storm.
    public StormOptions withDisasters() {
        return new StormOptions(zookeepers, faulty, operators, busy, narrow, true);
    }

    /// The equivalent command-line options, each with a leading space.
    public String options() {
        return (zookeepers == 0 ? "" : " --zookeepers " + zookeepers)
                + (faulty ? " --faulty" : "")
                + (operators ? " --operators" : "")
                + (busy == 1 ? "" : " --busy " + busy)
                + (narrow ? " --narrow" : "")
                + (disasters ? " --disasters" : "");
    }
}
