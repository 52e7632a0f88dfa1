package io.quorate.sasl;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/// Who this process is, as a section of the JAAS configuration says (`java.security.auth.login.config`).
///
/// With the module that ZooKeeper calls `DigestLoginModule` the section holds names and passwords, and nothing
/// has to be logged in to. With any other it is a Kerberos login, whose ticket is renewed when four fifths of its
/// life are over.
public final class Login implements AutoCloseable {
    private static final String CONFIG = "java.security.auth.login.config";

    /// Whatever its package: the class need not be there, only what the section says to it.
    private static final String DIGEST_MODULE = "DigestLoginModule";

    private static final String USER = "user_";
    private static final double RENEWAL_AFTER = 0.8;
    private static final double JITTER = 0.05;
    private static final long SECONDS_FOR_KINIT = 30;

    private final String section;
    private final Map<String, String> options;
    private final LoginListener listener;
    private final Renewal renewal;
    private volatile @Nullable Subject subject;
    private @Nullable Thread renewing;

    /// How tickets are renewed.
    ///
    /// @param kinit the program that renews a ticket of the system's cache
    /// @param leastPause between two renewals
    public record Renewal(String kinit, Duration leastPause) {
        public static final Renewal USUAL = new Renewal("/usr/bin/kinit", Duration.ofMinutes(1));
    }

    private Login(String section, Map<String, String> options, Renewal renewal, LoginListener listener) {
        this.section = section;
        this.options = Map.copyOf(options);
        this.renewal = renewal;
        this.listener = listener;
    }

    /// What a section would log in by; null if no JAAS configuration is named, or it has no such section.
    ///
    /// @throws LoginFailure if there is one that cannot be read
    public static @Nullable Mechanism mechanismOf(String section) throws LoginFailure {
        AppConfigurationEntry entry = entry(section);
        return entry == null ? null : mechanismOf(entry);
    }

    private static Mechanism mechanismOf(AppConfigurationEntry entry) {
        return entry.getLoginModuleName().endsWith(DIGEST_MODULE) ? Mechanism.DIGEST_MD5 : Mechanism.GSSAPI;
    }

    /// Logs in, as in release 0.1.0.
    ///
    /// @param news receives a sentence for the log after each renewal of a ticket
    /// @throws LoginFailure if the section is missing or the login fails
    public static Login of(String section, Renewal renewal, Consumer<String> news) throws LoginFailure {
        LoginListener listener = news instanceof LoginListener full ? full : news::accept;
        return of(section, renewal, listener);
    }

    /// Logs in.
    ///
    /// @throws LoginFailure if the section is missing or does not lead anywhere
    public static Login of(String section, Renewal renewal, LoginListener listener) throws LoginFailure {
        AppConfigurationEntry entry = entry(section);
        if (entry == null) {
            throw new LoginFailure("There is no section " + section + " in the JAAS configuration ("
                    + System.getProperty(CONFIG, "-D" + CONFIG + " names none") + ").");
        }
        var options = new HashMap<String, String>();
        entry.getOptions().forEach((key, value) -> options.put(key, String.valueOf(value)));
        Login login = new Login(section, options, renewal, listener);
        if (mechanismOf(entry) == Mechanism.GSSAPI) {
            try {
                login.subject = login.newSubject();
            } catch (LoginFailure e) {
                listener.attempted(LoginListener.Attempt.LOGIN, login.user(), false);
                throw e;
            }
            login.renewing = Thread.ofVirtual().name("kerberos-renewal").start(login::renew);
        }
        listener.attempted(LoginListener.Attempt.LOGIN, login.user(), true);
        return login;
    }

    private static @Nullable AppConfigurationEntry entry(String section) throws LoginFailure {
        if (System.getProperty(CONFIG) == null) {
            return null;
        }
        try {
            AppConfigurationEntry[] entries = Configuration.getConfiguration().getAppConfigurationEntry(section);
            return entries == null || entries.length == 0 ? null : entries[0];
        } catch (SecurityException e) {
            throw new LoginFailure(
                    "The JAAS configuration " + System.getProperty(CONFIG) + " cannot be read: " + e.getMessage(), e);
        }
    }

    /// What the section calls itself.
    public String section() {
        return section;
    }

    public Mechanism mechanism() {
        return subject == null ? Mechanism.DIGEST_MD5 : Mechanism.GSSAPI;
    }

    /// What the section says to its module; null if it does not say that.
    @Nullable
    String option(String name) {
        return options.get(name);
    }

    /// The password of a user who may come in; null if nobody is called like that.
    @Nullable
    String passwordOf(String user) {
        return options.get(USER + user);
    }

    /// Who this process is to Kerberos; null with passwords.
    public @Nullable String principal() {
        Subject known = subject;
        return known == null
                ? null
                : known.getPrincipals(KerberosPrincipal.class).iterator().next().getName();
    }

    /// Who this process is to others; null if the section only has names and passwords of those.
    public @Nullable String user() {
        String known = principal();
        if (known != null) {
            return known;
        }
        String configured = options.get("principal");
        return configured == null ? options.get("username") : configured;
    }

    interface Work<T extends @Nullable Object> {
        T run() throws SaslException;
    }

    /// Does something in the name of this login.
    <T extends @Nullable Object> T as(Work<T> work) throws SaslException {
        try {
            return Subject.callAs(subject, work::run);
        } catch (CompletionException e) {
            // Java's mechanisms fail in other ways at some malformed tokens.
            throw e.getCause() instanceof SaslException failure
                    ? failure
                    : new SaslException("a token that cannot be read", e.getCause());
        }
    }

    private Subject newSubject() throws LoginFailure {
        try {
            LoginContext context = new LoginContext(section);
            context.login();
            Subject found = context.getSubject();
            if (found.getPrincipals(KerberosPrincipal.class).isEmpty()) {
                throw new LoginFailure("The section " + section + " of the JAAS configuration gives no Kerberos"
                        + " principal; expected the module com.sun.security.auth.module.Krb5LoginModule, or ZooKeeper's"
                        + " DigestLoginModule with names and passwords.");
            }
            return found;
        } catch (LoginException | SecurityException e) {
            throw new LoginFailure(
                    "The login of section " + section + " of the JAAS configuration fails: " + e.getMessage(), e);
        }
    }

    // ---- renewal

    /// Until it is interrupted. Whoever only accepts others needs no ticket, and nothing is renewed.
    private void renew() {
        try {
            KerberosTicket ticket = ticket();
            while (ticket != null) {
                Thread.sleep(untilRenewal(ticket, Instant.now()));
                renewOnce();
                ticket = ticket();
            }
        } catch (InterruptedException ignored) {
            // The login is over.
        }
    }

    private void renewOnce() throws InterruptedException {
        try {
            if (Boolean.parseBoolean(options.get("useTicketCache"))) {
                renewCache();
            }
            // Another subject, so that whoever uses the old one just now is not disturbed.
            subject = newSubject();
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
        if (!kinit.waitFor(SECONDS_FOR_KINIT, TimeUnit.SECONDS) || kinit.exitValue() != 0) {
            kinit.destroyForcibly();
            throw new IOException(renewal.kinit() + " -R has not succeeded");
        }
    }

    /// That with which other tickets are got.
    private @Nullable KerberosTicket ticket() {
        Subject known = subject;
        if (known == null) {
            return null;
        }
        return known.getPrivateCredentials(KerberosTicket.class).stream()
                .filter(ticket -> ticket.getServer().getName().startsWith("krbtgt/"))
                .findFirst()
                .orElse(null);
    }

    private Duration untilRenewal(KerberosTicket ticket, Instant now) {
        Instant from = ticket.getStartTime() == null
                ? ticket.getAuthTime().toInstant()
                : ticket.getStartTime().toInstant();
        double share = RENEWAL_AFTER + JITTER * ThreadLocalRandom.current().nextDouble();
        long millis =
                (long) (Duration.between(from, ticket.getEndTime().toInstant()).toMillis() * share);
        Duration left = Duration.between(now, from.plusMillis(millis));
        return left.compareTo(renewal.leastPause()) < 0 ? renewal.leastPause() : left;
    }

    @Override
    public void close() {
        if (renewing != null) {
            renewing.interrupt();
        }
    }

    @Override
    public String toString() {
        return "Login[section=" + section + ", mechanism=" + mechanism() + ", options=" + options.keySet() + "]";
    }
}
