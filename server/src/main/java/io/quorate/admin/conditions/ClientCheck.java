package io.quorate.admin.conditions;

import io.quorate.admin.conditions.Shares.Share;
import io.quorate.metrics.ClientLoad;
import io.quorate.model.Sentence;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Names the clients that cause most of this server's load, watches or ephemeral znodes.
public record ClientCheck(Supplier<List<ClientLoad>> clients) implements ConditionCheck {
    static final int MIN_REQUESTS_PER_SECOND = 1_000;

    /// Fewer requests count if they take 2 % of a processor.
    static final int MIN_COST_MICROS = 20_000;

    /// The replica's time is wall time, which a cold or throttled server inflates. So this much of the cost must come
    /// from what is counted: about 500 writes, 50 connections or 10 MB of replies per second.
    static final int MIN_COUNTED_MICROS = 5_000;

    static final int MIN_WATCHES = 10_000;
    static final int MIN_EPHEMERALS = 1_000;

    @Override
    public List<Condition> evaluate() {
        List<ClientLoad> all = clients.get();
        return Stream.of(load(all), watches(all), ephemerals(all))
                .filter(Objects::nonNull)
                .toList();
    }

    private static Shares<ClientLoad> shares(List<ClientLoad> all, ToLongFunction<ClientLoad> amount) {
        Shares<ClientLoad> shares = new Shares<>();
        all.forEach(client -> shares.add(client, amount.applyAsLong(client)));
        return shares;
    }

    private static @Nullable Condition load(List<ClientLoad> all) {
        Shares<ClientLoad> shares = shares(all, client -> (long) client.costMicros());
        List<Share<ClientLoad>> heavy = shares.dominant(1);
        long requests = heavy.stream()
                .mapToLong(share -> (long) share.client().requests())
                .sum();
        double countedMicros = heavy.stream()
                .mapToDouble(
                        share -> share.client().costMicros() - share.client().replicaMicros())
                .sum();
        boolean isExpensive = Shares.sum(heavy) >= MIN_COST_MICROS && countedMicros >= MIN_COUNTED_MICROS;
        if (requests < MIN_REQUESTS_PER_SECOND && !isExpensive) {
            return null;
        }
        return ConditionKind.CLIENT_LOAD
                .with(
                        Sentence.of(
                                "Of this server's load, %s come from %s, with %s requests per second.",
                                Amounts.percent(Shares.sum(heavy), shares.total()),
                                Amounts.clients(heavy.size()),
                                Amounts.count(requests)),
                        Sentence.of(
                                "If that is not intended, look for polling or a retry loop. quorate clients shows the busy paths, and can limit a client."))
                .withDetail(names(heavy));
    }

    private static @Nullable Condition watches(List<ClientLoad> all) {
        Shares<ClientLoad> shares = shares(all, ClientLoad::watches);
        List<Share<ClientLoad>> heavy = shares.dominant(MIN_WATCHES);
        if (heavy.isEmpty()) {
            return null;
        }
        return ConditionKind.CLIENT_WATCHES
                .with(
                        Sentence.of(
                                "Of this server's %s watches, %s belong to %s.",
                                Amounts.count(shares.total()),
                                Amounts.percent(Shares.sum(heavy), shares.total()),
                                Amounts.clients(heavy.size())),
                        Sentence.of(
                                "If that is not intended, look for watches that are never removed. One recursive watch can replace many."))
                .withDetail(names(heavy));
    }

    private static @Nullable Condition ephemerals(List<ClientLoad> all) {
        Shares<ClientLoad> shares = shares(all, ClientLoad::ephemerals);
        List<Share<ClientLoad>> heavy = shares.dominant(MIN_EPHEMERALS);
        if (heavy.isEmpty()) {
            return null;
        }
        return ConditionKind.CLIENT_EPHEMERALS
                .with(
                        Sentence.of(
                                "Of the %s ephemeral znodes of this server's sessions, %s belong to %s.",
                                Amounts.count(shares.total()),
                                Amounts.percent(Shares.sum(heavy), shares.total()),
                                Amounts.clients(heavy.size())),
                        Sentence.of(
                                "If that is not intended, look for znodes that are never deleted. They are all deleted at once when their session ends."))
                .withDetail(names(heavy));
    }

    private static Sentence names(List<Share<ClientLoad>> heavy) {
        return new ClientList(
                        heavy.stream().map(share -> share.client().client()).toList())
                .sentence();
    }
}
