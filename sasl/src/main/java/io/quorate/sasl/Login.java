package io.quorate.sasl;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.kerberos.KeyTab;
import javax.security.sasl.SaslException;
import org.ietf.jgss.GSSException;
import org.jspecify.annotations.Nullable;

/// The credentials of this process, from a section of the JAAS configuration
/// (`java.security.auth.login.config`).
///
/// As in ZooKeeper, the result of the login selects the mechanism, not the module names. A login that yields a
/// Kerberos principal uses Kerberos, and its ticket is renewed after 80 % of its lifetime. A login without a
/// principal uses the user names and passwords in the section.
public final class Login implements AutoCloseable {
    private static final double RENEWAL_FRACTION = 0.8;
    private static final double JITTER = 0.05;
    private static final long KINIT_TIMEOUT_SECONDS = 30;

    private final LoginListener listener;
    private final Renewal renewal;
    private volatile JaasSection section;
    private volatile Map<String, String> options;
    private volatile @Nullable Subject subject;
    private @Nullable Thread renewalThread;
    private @Nullable SecretFile secretFile;

    /// The settings for ticket renewal.
    ///
    /// @param kinit the program that renews a ticket in the system's ticket cache
    /// @param leastPause the minimum time between two renewals
    public record Renewal(String kinit, Duration leastPause) {
        public static final Renewal USUAL = new Renewal("/usr/bin/kinit", Duration.ofMinutes(1));
    }

    private Login(JaasSection section, Map<String, String> options, Renewal renewal, LoginListener listener) {
        this.section = section;
        this.options = new ConcurrentHashMap<>(options);
        this.renewal = renewal;
        this.listener = listener;
    }

    /// Returns the mechanism that a section would use, or null if there is no JAAS configuration or no such
    /// section.
    ///
    /// @throws LoginFailure if the JAAS configuration cannot be read
    public static @Nullable Mechanism mechanismOf(String section) throws LoginFailure {
        JaasSection found = JaasFile.section(section);
        return found == null ? null : found.expectedMechanism();
    }

    /// Reads the JAAS configuration again, and returns whether it has the section now.
    ///
    /// @throws LoginFailure if the JAAS configuration cannot be read
    public static boolean isInCurrentFile(String section) throws LoginFailure {
        return JaasFile.currentSection(section) != null;
    }

    /// Creates a client login from a user name and password, without a JAAS configuration.
    public static Login withPassword(String user, String password) {
        return new Login(
                new JaasSection("(password)", "", List.of()),
                Map.of("username", user, "password", password),
                Renewal.USUAL,
                ignored -> {});
    }

    static Login withSecret(SecretFile file) {
        Login login = withPassword(SecretFile.USER, "");
        login.secretFile = file;
        return login;
    }

    /// Logs in, and reports renewals only as text.
    ///
    /// @param log receives a log message after each ticket renewal
    /// @throws LoginFailure if the section is missing or the login fails
    public static Login of(String section, Renewal renewal, Consumer<String> log) throws LoginFailure {
        LoginListener listener = log instanceof LoginListener full ? full : log::accept;
        return of(section, renewal, listener);
    }

    /// Logs in.
    ///
    /// @throws LoginFailure if the section is missing or the login fails
    public static Login of(String section, Renewal renewal, LoginListener listener) throws LoginFailure {
        JaasSection found = JaasFile.section(section);
        if (found == null) {
            throw new LoginFailure(JaasFile.lacks(section));
        }
        Login login = new Login(found, found.options(), renewal, listener);
        try {
            login.logIn();
        } catch (LoginFailure e) {
            listener.attempted(LoginListener.Attempt.LOGIN, login.user(), false);
            throw e;
        }
        listener.attempted(LoginListener.Attempt.LOGIN, login.user(), true);
        return login;
    }

    private void logIn() throws LoginFailure {
        Subject first = section.login();
        if (first.getPrincipals().isEmpty() && !section.hasKerberosModule()) {
            // A custom module may supply the user name and password as credentials instead of options.
            first.getPublicCredentials(String.class).stream()
                    .findFirst()
                    .ifPresent(user -> options.put("username", user));
            first.getPrivateCredentials(String.class).stream()
                    .findFirst()
                    .ifPresent(password -> options.put("password", password));
        } else {
            subject = requireKerberos(first);
            renewalThread = new Thread(this::renew, "kerberos-renewal");
            renewalThread.setDaemon(true);
            renewalThread.start();
        }
    }

    /// Reads the section again. Later exchanges use its users and passwords.
    ///
    /// @return whether the section has changed
    /// @throws LoginFailure if the section is unreadable or gone, or a change concerns a module such as Kerberos.
    ///     The login is then unchanged
    public synchronized boolean reload() throws LoginFailure {
        if (section.modules().isEmpty()) {
            // Not from JAAS.
            return false;
        }
        JaasSection found = JaasFile.currentSection(section());
        if (found == null) {
            throw new LoginFailure(JaasFile.lacks(section()));
        }
        if (found.isSameAs(section)) {
            return false;
        }
        if (!found.hasOnlyPasswords() || !section.hasOnlyPasswords()) {
            throw new LoginFailure("The changed JAAS section " + section()
                    + " needs a restart, as it uses Kerberos or a custom login module.");
        }
        options = Map.copyOf(found.options());
        section = found;
        return true;
    }

    /// The name of the JAAS section.
    public String section() {
        return section.name();
    }

    public Mechanism mechanism() {
        return subject == null ? Mechanism.DIGEST_MD5 : Mechanism.GSSAPI;
    }

    /// Returns an option of the section, or null if it is not set.
    @Nullable
    String option(String name) {
        return secretFile != null && name.equals("password") ? secretFile.secret() : options.get(name);
    }

    /// Returns the password of a user that may connect, or null if the user is unknown.
    @Nullable
    String passwordOf(String user) {
        return secretFile != null && user.equals(SecretFile.USER)
                ? secretFile.secret()
                : options.get(JaasSection.USER_PREFIX + user);
    }

    /// The Kerberos principal of this process, or null for a password login.
    public @Nullable String principal() {
        Subject current = subject;
        return current == null
                ? null
                : current.getPrincipals(KerberosPrincipal.class)
                        .iterator()
                        .next()
                        .getName();
    }

    /// False if the keytab has lost the keys of the principal. Java reads it again for each login that it accepts.
    public boolean hasKeys() {
        Subject current = subject;
        if (current == null) {
            return true;
        }
        KerberosPrincipal own =
                current.getPrincipals(KerberosPrincipal.class).iterator().next();
        Set<KeyTab> keytabs = current.getPrivateCredentials(KeyTab.class);
        return keytabs.isEmpty() || keytabs.stream().anyMatch(keytab -> keytab.getKeys(own).length > 0);
    }

    /// The principal or user name of this process, or null if the section only lists the users that may
    /// connect.
    public @Nullable String user() {
        String current = principal();
        if (current != null) {
            return current;
        }
        return options.getOrDefault("principal", options.get("username"));
    }

    interface Action<T extends @Nullable Object> {
        T run() throws SaslException;
    }

    /// Runs `action` as the subject of this login.
    <T extends @Nullable Object> T runAs(Action<T> action) throws SaslException {
        try {
            return Subject.callAs(subject, action::run);
        } catch (CompletionException e) {
            // Java's mechanisms throw unchecked exceptions for some malformed tokens.
            throw e.getCause() instanceof SaslException failure
                    ? withKerberosReason(failure)
                    : new SaslException("malformed SASL token", e.getCause());
        }
    }

    /// Java says only "GSS initiate failed", for an unknown principal as for a wrong clock.
    private static SaslException withKerberosReason(SaslException failure) {
        return failure.getCause() instanceof GSSException reason
                ? new SaslException(failure.getMessage() + ": " + reason.getMessage(), reason)
                : failure;
    }

    private Subject requireKerberos(Subject found) throws LoginFailure {
        if (found.getPrincipals(KerberosPrincipal.class).isEmpty()) {
            throw new LoginFailure("The section " + section() + " of the JAAS configuration gives no Kerberos"
                    + " principal; expected the module com.sun.security.auth.module.Krb5LoginModule, or one for"
                    + " names and passwords, such as ZooKeeper's DigestLoginModule.");
        }
        return found;
    }

    // ---- renewal

    /// Renews the ticket until interrupted. A login that only accepts connections has no ticket to renew.
    private void renew() {
        try {
            if (ticket() == null) {
                return;
            }
            while (true) {
                // Java removes a ticket that has expired, as during a long failure of the KDC.
                KerberosTicket ticket = ticket();
                Thread.sleep((ticket == null ? renewal.leastPause() : untilRenewal(ticket, Instant.now())).toMillis());
                renewOnce();
            }
        } catch (InterruptedException ignored) {
            // The login was closed.
        }
    }

    private void renewOnce() throws InterruptedException {
        try {
            if (Boolean.parseBoolean(options.get("useTicketCache"))) {
                renewCache();
            }
            // Log in with a new subject, so that exchanges that still use the old one are not affected.
            subject = requireKerberos(section.login());
            listener.attempted(LoginListener.Attempt.TICKET_RENEWAL, user(), true);
            listener.said("The Kerberos ticket of " + principal() + " has been renewed.");
        } catch (LoginFailure | IOException e) {
            listener.attempted(LoginListener.Attempt.TICKET_RENEWAL, user(), false);
            listener.said("The Kerberos ticket of " + principal() + " could not be renewed: " + e.getMessage());
        }
    }

    private void renewCache() throws IOException, InterruptedException {
        Process kinit = new ProcessBuilder(renewal.kinit(), "-R")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        if (!kinit.waitFor(KINIT_TIMEOUT_SECONDS, TimeUnit.SECONDS) || kinit.exitValue() != 0) {
            kinit.destroyForcibly();
            throw new IOException(renewal.kinit() + " -R failed or timed out");
        }
    }

    void discardTicketsFor(KerberosService service) {
        Subject current = Objects.requireNonNull(subject);
        current.getPrivateCredentials(KerberosTicket.class).stream()
                .filter(service::isServerOf)
                .forEach(current.getPrivateCredentials()::remove);
    }

    /// Returns the ticket-granting ticket, or null if there is none.
    private @Nullable KerberosTicket ticket() {
        return Objects.requireNonNull(subject).getPrivateCredentials(KerberosTicket.class).stream()
                .filter(ticket -> String.valueOf(ticket.getServer()).startsWith("krbtgt/"))
                .findFirst()
                .orElse(null);
    }

    private Duration untilRenewal(KerberosTicket ticket, Instant now) {
        Instant from = ticket.getStartTime() == null
                ? ticket.getAuthTime().toInstant()
                : ticket.getStartTime().toInstant();
        double fraction =
                RENEWAL_FRACTION + JITTER * ThreadLocalRandom.current().nextDouble();
        long millis =
                (long) (Duration.between(from, ticket.getEndTime().toInstant()).toMillis() * fraction);
        Duration left = Duration.between(now, from.plusMillis(millis));
        return left.compareTo(renewal.leastPause()) < 0 ? renewal.leastPause() : left;
    }

    @Override
    public void close() {
        if (renewalThread != null) {
            renewalThread.interrupt();
        }
    }

    @Override
    public String toString() {
        return "Login[section=" + section() + ", mechanism=" + mechanism() + ", options=" + options.keySet() + "]";
    }
}
