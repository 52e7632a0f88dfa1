package io.quorate.runtime.users;

import io.quorate.admin.users.AccessLog;
import io.quorate.auth.DigestScheme;
import io.quorate.model.Identity;
import io.quorate.model.users.Policy;
import io.quorate.model.users.User;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LoginOutcome;
import io.quorate.replica.SaslOutcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Checks the logins of users, from the client port and from HTTP. Its methods block. Thread-safe.
public final class LoginVerifier {
    private static final int MAX_RESULTS = 10_000;
    private static final int MAX_WAITING = 64;
    private static final int MAX_HASHES = 8;

    private record Attempt(String digestId, List<User.Password> passwords) {}

    private final Supplier<Policy> policy;
    private final @Nullable Path dataDirectory;
    private final LoginLimit limit = new LoginLimit(System::nanoTime);
    private final AccessLog failures = new AccessLog();

    /// Slow hashes take one core at most.
    private final Semaphore turn = new Semaphore(1, true);

    /// All clients with one password share one hash.
    private final LinkedHashMap<Attempt, FutureTask<Optional<User.Password>>> results = new LinkedHashMap<>();

    /// @param dataDirectory null if there is no {@link FileProof}
    public LoginVerifier(Supplier<Policy> policy, @Nullable Path dataDirectory) {
        this.policy = policy;
        this.dataDirectory = dataDirectory;
    }

    public Policy policy() {
        return policy.get();
    }

    public AccessLog failures() {
        return failures;
    }

    public Event.LoginChecked check(Effect.CheckLogin login) {
        User user = login.user();
        LoginOutcome outcome;
        if (!login.claim().scheme().equals(User.SCHEME) && user != null) {
            outcome = check(login.claim().id(), user, login.address(), login.isAwaited());
        } else if (dataDirectory != null
                && FileProof.redeem(dataDirectory, login.claim().id())) {
            outcome = new LoginOutcome.Proven(User.FILES);
        } else {
            outcome = new LoginOutcome.Wrong();
        }
        return new Event.LoginChecked(login.connection(), outcome, login.isAwaited());
    }

    /// Adds what a connection with these identities would get.
    ///
    /// @param identities the first is the address
    public List<Identity> complete(List<Identity> identities) {
        Policy now = policy();
        List<Identity> all = new ArrayList<>(identities);
        for (Identity identity : identities) {
            User user = identity.scheme().equals(DigestScheme.NAME) ? now.user(User.nameIn(identity.id())) : null;
            if (user != null
                    && check(identity.id(), user, identities.getFirst().id(), false)
                            instanceof LoginOutcome.Proven(Identity credential)) {
                all.addAll(now.identitiesFor(credential));
            }
            all.addAll(now.identitiesFor(now.linkedTo(identity)));
        }
        return all;
    }

    private LoginOutcome check(String digestId, User user, String address, boolean isLogged) {
        var attempt = new Attempt(digestId, user.passwords());
        FutureTask<Optional<User.Password>> result =
                limit.admits(address, user.name(), digestId) ? resultOf(attempt) : null;
        if (result == null) {
            onFailed(user, address, "too many attempts");
            return new LoginOutcome.Throttled();
        }
        try {
            result.run();
            User.Password password = result.get().orElse(null);
            if (password != null && !password.isRevoked()) {
                return new LoginOutcome.Proven(user.identityOf(password.id()));
            } else if (isLogged) {
                onFailed(user, address, password == null ? "wrong password" : "revoked password");
            }
            return password == null ? new LoginOutcome.Wrong() : new LoginOutcome.Revoked();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new LoginOutcome.Throttled();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Null if too many hashes are waiting.
    private synchronized @Nullable FutureTask<Optional<User.Password>> resultOf(Attempt attempt) {
        FutureTask<Optional<User.Password>> result = results.get(attempt);
        if (result == null
                && turn.getQueueLength() >= MAX_WAITING
                && attempt.passwords.stream().anyMatch(LoginVerifier::isSlow)) {
            return null;
        }
        results.putLast(attempt, result != null ? result : new FutureTask<>(() -> match(attempt)));
        if (results.size() > MAX_RESULTS) {
            results.pollFirstEntry();
        }
        return results.get(attempt);
    }

    private Optional<User.Password> match(Attempt attempt) {
        // The list ends with the latest revocation. A password that was revoked long ago is merely wrong.
        return attempt.passwords.reversed().stream()
                .sorted(Comparator.comparing(User.Password::isRevoked))
                .limit(MAX_HASHES)
                .filter(password -> matches(password, attempt.digestId))
                .findFirst();
    }

    private boolean matches(User.Password password, String digestId) {
        if (!isSlow(password)) {
            return Passwords.matches(password, digestId);
        }
        turn.acquireUninterruptibly();
        try {
            return Passwords.matches(password, digestId);
        } finally {
            turn.release();
        }
    }

    private static boolean isSlow(User.Password password) {
        return password.iterations() > Passwords.ITERATIONS_IF_GENERATED;
    }

    /// Null unless the response proves a password of a user, which may be revoked. As in ZooKeeper, attempts have no
    /// limit: no two responses are equal, so a client with an outdated password would lock out its neighbours.
    ///
    /// @param isKnownGood whether the JAAS configuration has accepted it, so that it is no failure
    public SaslOutcome.@Nullable Proven checkSasl(
            DigestMd5 challenge, DigestMd5 response, String address, boolean isKnownGood) {
        Policy now = policy();
        User user = now.user(response.get("username"));
        SaslOutcome.Proven proven = user == null ? null : prove(user, challenge, response);
        if (user != null && !isKnownGood && (proven == null || now.userOf(proven.credential()) == null)) {
            onFailed(user, address, proven == null ? "wrong SASL password" : "revoked password");
        }
        return proven;
    }

    private static SaslOutcome.@Nullable Proven prove(User user, DigestMd5 challenge, DigestMd5 response) {
        for (User.Password password : user.passwords()) {
            byte[] token = password.saslHash().isEmpty() ? null : response.confirm(challenge, password.saslHash());
            if (token != null) {
                return new SaslOutcome.Proven(token, user.identityOf(password.id()), null);
            }
        }
        return null;
    }

    private void onFailed(User user, String address, String what) {
        failures.add(new AccessLog.Key(user.name(), "", address, what, true), "");
    }
}
