package io.quorate.acceptance.soak.report;

import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/// A straight line through the last two thirds of a series: in the first third, caches fill and code is compiled. Its
/// slope is the median of the slopes between all pairs of points (Theil and Sen), so outliers do not move it.
record Trend(Point from, Point to) {
    private static final int MIN_POINTS = 8;
    private static final int MAX_POINTS = 600;
    private static final double SECONDS_PER_HOUR = 3600;

    record Point(double seconds, double value) {}

    /// @param series in the order of time, without two points at the same time
    /// @return empty if there are too few points
    static Optional<Trend> of(List<Point> series) {
        List<Point> warm = series.subList(series.size() / 3, series.size());
        if (warm.size() < MIN_POINTS) {
            return Optional.empty();
        }
        int count = Math.min(warm.size(), MAX_POINTS);
        List<Point> points = IntStream.range(0, count)
                .mapToObj(i -> warm.get((int) ((long) i * (warm.size() - 1) / (count - 1))))
                .toList();
        double slope = median(IntStream.range(0, count)
                .boxed()
                .flatMapToDouble(i -> points.subList(i + 1, count).stream()
                        .mapToDouble(later -> new Trend(points.get(i), later).perSecond())));
        double offset = median(points.stream().mapToDouble(point -> point.value() - slope * point.seconds()));
        double first = points.getFirst().seconds();
        double last = points.getLast().seconds();
        return Optional.of(new Trend(new Point(first, offset + slope * first), new Point(last, offset + slope * last)));
    }

    private static double median(DoubleStream values) {
        double[] sorted = values.sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    double rise() {
        return to.value() - from.value();
    }

    private double perSecond() {
        return rise() / (to.seconds() - from.seconds());
    }

    double perHour() {
        return perSecond() * SECONDS_PER_HOUR;
    }
}
