package io.quorate.benchmark.survey;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;

/// The result of one feature.
public sealed interface Finding {
    /// The cost of one operation.
    ///
    /// @param requests those of a client library; otherwise 0
    record Cost(double nanos, double requests) {}

    /// The costs at one size.
    record Costs(Cost quorate, Cost zooKeeper) {
        public double ratio() {
            return quorate.nanos / zooKeeper.nanos;
        }
    }

    record Measured(String name, String sizes, Costs small, Costs large) implements Finding {
        /// Linear growth is 10. The rest allows for noise and for the processor's caches.
        private static final double MAX_GROWTH = 15;

        public double worstRatio() {
            return Math.max(small.ratio(), large.ratio());
        }

        public double growth() {
            return large.quorate.nanos / small.quorate.nanos;
        }

        public double growthOfZooKeeper() {
            return large.zooKeeper.nanos / small.zooKeeper.nanos;
        }

        public boolean growsTooFast() {
            return growth() > MAX_GROWTH;
        }
    }

    record Failed(String name, String reason) implements Finding {
        static Failed of(Feature feature, IOException failure) {
            return new Failed(feature.name(), requireNonNullElse(failure.getMessage(), failure.toString()));
        }
    }
}
