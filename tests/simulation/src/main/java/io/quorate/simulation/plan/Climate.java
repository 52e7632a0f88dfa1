package io.quorate.simulation.plan;

/// What all storms of a run have in common, whatever their seeds decide.
///
/// @param zookeepers how many servers of each ensemble are of another make
/// @param faulty whether those may do something wrong
/// @param operators whether somebody changes the ensemble in every storm, not only in some
/// @param busy how many times as much clients ask for
/// @param narrow whether states are large and the ways between servers so narrow that they take longer than the limits
public record Climate(int zookeepers, boolean faulty, boolean operators, int busy, boolean narrow) {
    /// Only servers of the product, and all that a storm is drawn from.
    public static final Climate USUAL = new Climate(0, false, false, 1, false);

    public Climate {
        if (zookeepers < 0) {
            throw new IllegalArgumentException("there are " + zookeepers + " ZooKeepers, expected 0 or more");
        }
        if (zookeepers > 0 && operators) {
            throw new IllegalArgumentException("operators change no ensemble with ZooKeepers; leave one of them out");
        }
        if (busy < 1) {
            throw new IllegalArgumentException("clients are busy " + busy + " times, expected 1 or more");
        }
    }

    /// In company of servers of another make.
    public static Climate inCompany(int zookeepers, boolean faulty) {
        return new Climate(zookeepers, faulty, false, 1, false);
    }

    /// The same, with large states and narrow ways.
    public Climate narrowed() {
        return new Climate(zookeepers, faulty, operators, busy, true);
    }

    /// As the command line says it; begins with a blank, unless nothing is to be said.
    public String options() {
        return (zookeepers == 0 ? "" : " --zookeepers " + zookeepers)
                + (faulty ? " --faulty" : "")
                + (operators ? " --operators" : "")
                + (busy == 1 ? "" : " --busy " + busy)
                + (narrow ? " --narrow" : "");
    }
}
