package io.quorate.simulation.report;

import java.util.List;
import java.util.stream.IntStream;

/// The share of a long test that this run does. `./check long` sets it as `-Dtests.shard=NUMBER/COUNT`.
///
/// @param number from 1 to `count`
public record Shard(int number, int count) {
    public static Shard current() {
        String[] numbers = System.getProperty("tests.shard", "1/1").split("/", -1);
        return new Shard(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
    }

    /// Every `count`th element.
    public <T> List<T> of(List<T> all) {
        return IntStream.range(0, all.size())
                .filter(index -> index % count == number - 1)
                .mapToObj(all::get)
                .toList();
    }
}
