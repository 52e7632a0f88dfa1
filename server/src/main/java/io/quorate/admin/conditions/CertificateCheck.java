package io.quorate.admin.conditions;

import io.quorate.admin.conditions.CertificatesInUse.Store;
import io.quorate.model.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Whether a certificate in use has expired, or will soon.
public final class CertificateCheck implements ConditionCheck {
    /// Otherwise only a new connection makes the server look for renewed files.
    private static final long REFRESH_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Supplier<List<Store>> stores;
    private final Runnable refresh;
    private final Supplier<Duration> notice;
    private final InstantSource clock;
    private long refreshedNanos = System.nanoTime();

    /// @param stores the first to expire first
    /// @param refresh starts a check for renewed files
    /// @param notice how long before the expiry to warn
    public CertificateCheck(
            Supplier<List<Store>> stores, Runnable refresh, Supplier<Duration> notice, InstantSource clock) {
        this.stores = stores;
        this.refresh = refresh;
        this.notice = notice;
        this.clock = clock;
    }

    @Override
    public void sample(long nanos) {
        if (nanos - refreshedNanos >= REFRESH_NANOS || !evaluate().isEmpty()) {
            refreshedNanos = nanos;
            refresh.run();
        }
    }

    @Override
    public List<Condition> evaluate() {
        Instant now = clock.instant();
        List<Store> expired = new ArrayList<>();
        List<Store> expiring = new ArrayList<>();
        for (Store store : stores.get()) {
            Instant end = store.expiry().end();
            if (end.isBefore(now.plus(notice.get()))) {
                (end.isBefore(now) && !store.expiry().hasAlternative() ? expired : expiring).add(store);
            }
        }
        List<Condition> found = new ArrayList<>();
        if (!expired.isEmpty()) {
            found.add(condition(ConditionKind.CERTIFICATE_EXPIRED, expired, now));
        }
        if (!expiring.isEmpty()) {
            found.add(condition(ConditionKind.CERTIFICATE_EXPIRING, expiring, now));
        }
        return found;
    }

    private static Condition condition(ConditionKind kind, List<Store> stores, Instant now) {
        Store first = stores.getFirst();
        Instant end = first.expiry().end();
        Sentence time = Amounts.time(Duration.between(now, end).abs());
        Sentence sentence = end.isBefore(now)
                ? Sentence.of("A certificate in %s expired %s ago, at %s.", name(first), time, end)
                : Sentence.of("A certificate in %s expires in %s, at %s.", name(first), time, end);
        List<String> certificates = stores.stream()
                .map(store ->
                        store.expiry().file().path() + " (" + store.expiry().subject() + ")")
                .distinct()
                .toList();
        return kind.with(
                        sentence,
                        Sentence.of(
                                "Renew it, or remove it if it is no longer used. The server reloads the file without a restart."))
                .withDetail(Sentence.of("Files: %s.", Amounts.list(certificates)));
    }

    private static Sentence name(Store store) {
        Sentence port = switch (store.port()) {
            case CLIENT -> Sentence.of("the client port");
            case QUORUM -> Sentence.of("the quorum and election ports");
            case ADMIN -> Sentence.of("the admin port");
            case METRICS -> Sentence.of("the metrics port");
        };
        return store.expiry().trusted()
                ? Sentence.of("the trust store of %s", port)
                : Sentence.of("the key store of %s", port);
    }
}
