package io.quorate.metrics;

/// The last, the smallest and the largest of some sizes in bytes; -1 before the first.
public record Sizes(long last, long min, long max) {
    public static final Sizes NONE = new Sizes(-1, -1, -1);

    public Sizes merge(Sizes others) {
        if (last < 0 || others.last < 0) {
            return last < 0 ? others : this;
        }
        return new Sizes(last, Math.min(min, others.min), Math.max(max, others.max));
    }
}
