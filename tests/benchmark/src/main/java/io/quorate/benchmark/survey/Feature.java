package io.quorate.benchmark.survey;

import java.util.SplittableRandom;

/// One row of the survey: something that both products can do.
public final class Feature {
    /// The large size is this many times the small one.
    static final int FACTOR = 10;

    /// The typical small size.
    record Size(int count, String unit) {}

    enum Measure {
        SERVER_CPU,
        CLIENT_CPU,
        WALL_CLOCK
    }

    @FunctionalInterface
    interface Preparation {
        /// Creates the data for {@link Fixture#size}. This is not measured.
        Operation prepare(Fixture fixture) throws Exception;
    }

    @FunctionalInterface
    interface Operation {
        /// Performs one operation or a few, and throws if a result is wrong.
        ///
        /// @return the number of operations
        int run() throws Exception;
    }

    private final String name;
    private final Size size;
    final Measure measure;
    final Setup setup;
    final Preparation preparation;

    /// A feature of a server with default settings.
    Feature(String name, Size size, Preparation preparation) {
        this(name, size, Measure.SERVER_CPU, Setup.PLAIN, preparation);
    }

    Feature(String name, Size size, Measure measure, Setup setup, Preparation preparation) {
        this.name = name;
        this.size = size;
        this.measure = measure;
        this.setup = setup;
        this.preparation = preparation;
    }

    Feature on(Setup other) {
        return new Feature(name, size, measure, other, preparation);
    }

    Feature withTls() {
        return new Feature("tls-" + name, size, measure, Setup.TLS, preparation);
    }

    /// A command starts a new JVM each time.
    boolean warmsUp() {
        return measure != Measure.WALL_CLOCK;
    }

    public String name() {
        return name;
    }

    /// Within a quarter of the typical size. Does not depend on the other features of the run.
    int smallSize(long seed) {
        double factor = new SplittableRandom(31 * seed + name.hashCode()).nextDouble(0.75, 1.25);
        return Math.toIntExact(Math.round(size.count * factor));
    }

    public String sizes(long seed) {
        return "%,d %s".formatted(smallSize(seed), size.unit);
    }
}
