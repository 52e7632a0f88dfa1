package io.quorate.client;

import io.quorate.recipe.LockKind;
import io.quorate.recipe.Mirror;
import io.quorate.recipe.QueueNames;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// The choice of one leader among processes. Candidates lead in the order of their arrival.
///
/// ```java
/// while (true) {
///     try (Lease lease = election.campaign("host-1")) {
///         scheduler.start(lease.fencingToken());
///         lease.awaitEnd();
///         scheduler.stop();
///     }
/// }
/// ```
public final class Election {
    private record Candidate(long number, String id) {}

    private final RecipeCalls calls;
    private final String path;

    Election(RecipeCalls calls, String path) {
        this.calls = calls;
        this.path = path;
    }

    /// Waits until this candidate leads. Close the lease to resign; interrupt the thread to withdraw.
    ///
    /// @param id what observers see, such as an address
    public Lease campaign(String id) throws InterruptedException {
        return new Lock(calls, path, LockKind.LATCH).as(id).acquire();
    }

    /// Like the other `campaign`, but withdraws after the timeout.
    public Lease campaign(String id, Duration timeout) throws InterruptedException, TimeoutException {
        return new Lock(calls, path, LockKind.LATCH).as(id).acquire(timeout);
    }

    /// Like `campaign`, without blocking. Cancel the future to withdraw; see {@link Lock#acquireAsync}.
    public CompletableFuture<Lease> campaignAsync(String id) {
        return new Lock(calls, path, LockKind.LATCH).as(id).acquireAsync();
    }

    /// The ids of all candidates, in the order in which they lead: the first is the leader. The list may already be
    /// outdated. Threads that campaign with one id through one coordinator are listed once.
    ///
    /// @throws RequestException if no server answers within the request timeout
    public List<String> candidates() throws InterruptedException {
        return calls.await(calls.start(recipes -> recipes.queryQueue(path, Integer.MAX_VALUE)), path);
    }

    /// Follows the id of the leader, which is empty while there is no candidate. Use it to find the leader; only a
    /// {@link Lease} tells a process that it leads. Needs ZooKeeper 3.6 or later.
    ///
    /// @throws RequestException if no server answers within the request timeout
    public View<Optional<String>> observe() throws InterruptedException {
        return View.open(
                calls,
                path,
                Mirror.Scope.CHILDREN,
                (name, data, version) -> candidate(name, data),
                found -> leader(ZnodeList.of(found)));
    }

    private static @Nullable Candidate candidate(String name, byte @Nullable [] data) {
        long number = QueueNames.number(name);
        return number < 0 ? null : new Candidate(number, data == null ? "" : new String(data, StandardCharsets.UTF_8));
    }

    private static Optional<String> leader(List<Candidate> candidates) {
        return candidates.stream()
                .min(Comparator.comparingLong(Candidate::number))
                .map(Candidate::id);
    }
}
