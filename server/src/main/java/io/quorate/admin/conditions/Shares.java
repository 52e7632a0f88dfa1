package io.quorate.admin.conditions;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Finds the few clients that have most of something, without keeping the others.
final class Shares<K> {
    private static final int MAX_DOMINANT = 3;

    /// Among fewer clients, two or three have more than half even if all are alike.
    private static final int MANY_CLIENTS = 10;

    private final List<Share<K>> largest = new ArrayList<>();
    private long total;
    private int clients;

    record Share<K>(K client, long amount) {}

    /// Call once for each client.
    void add(K client, long amount) {
        total += amount;
        clients++;
        if (largest.size() < MAX_DOMINANT || amount > largest.getLast().amount()) {
            largest.add(new Share<>(client, amount));
            largest.sort(Comparator.<Share<K>>comparingLong(Share::amount).reversed());
            if (largest.size() > MAX_DOMINANT) {
                largest.removeLast();
            }
        }
    }

    long total() {
        return total;
    }

    /// Returns one client with two thirds or, among many, up to three with a fifth each and more than half
    /// together. Empty if there are no such clients, or they have less than `minAmount`.
    List<Share<K>> dominant(long minAmount) {
        boolean many = clients >= MANY_CLIENTS;
        List<Share<K>> large = largest.stream()
                .filter(share -> many ? share.amount() * 5 >= total : share.amount() * 3 >= total * 2)
                .toList();
        long sum = sum(large);
        return sum * 2 > total && sum >= minAmount ? large : List.of();
    }

    static long sum(List<? extends Share<?>> shares) {
        return shares.stream().mapToLong(Share::amount).sum();
    }
}
