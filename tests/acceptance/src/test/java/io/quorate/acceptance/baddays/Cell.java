package io.quorate.acceptance.baddays;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// An event that hits an ensemble with a weakness.
record Cell(Weakness weakness, Event event) {
    static List<Cell> all() {
        return Stream.of(Weakness.values())
                .flatMap(weakness -> Stream.of(Event.values()).map(event -> new Cell(weakness, event)))
                .toList();
    }

    /// Has each weakness once, and each event at least once.
    static List<Cell> sample(long seed) {
        var events = new ArrayList<>(List.of(Event.values()));
        Collections.shuffle(events, new Random(seed));
        List<Weakness> weaknesses = List.of(Weakness.values());
        return IntStream.range(0, weaknesses.size())
                .mapToObj(i -> new Cell(weaknesses.get(i), events.get(i % events.size())))
                .toList();
    }

    /// Such as `no-dns.outage-2s`. It selects the cell, and names its files.
    String name() {
        return (weakness + "." + event).toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
