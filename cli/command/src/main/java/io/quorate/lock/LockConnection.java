package io.quorate.lock;

import io.quorate.client.ClientSettings;
import io.quorate.client.Coordinator;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.command.Credentials;
import io.quorate.probe.Probe;
import io.quorate.probe.RunningServer;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Connects the command, and explains why that takes long or fails.
final class LockConnection {
    /// After this time without a connection, the reasons are printed.
    private static final Duration NOTICE = Duration.ofSeconds(3);

    private LockConnection() {}

    /// @param credentials `user:password`, or empty
    /// @param timeout how long to go on after the notice
    /// @return null if there is no connection; the reason is printed
    static @Nullable Coordinator open(ClientSettings settings, String credentials, Duration timeout, PrintWriter err)
            throws InterruptedException {
        Coordinator.Builder builder = Coordinator.builder(settings).logging(false);
        if (!credentials.isEmpty()) {
            Credentials parsed = Credentials.parse(credentials);
            builder.auth(parsed.scheme(), parsed.secret());
        }
        try {
            try {
                return builder.connectTimeout(NOTICE).connect();
            } catch (RequestException e) {
                if (!e.is(Failure.CONNECTION_LOSS)) {
                    throw e;
                }
                return explain(settings, e, err)
                        ? builder.connectTimeout(timeout).connect()
                        : null;
            }
        } catch (RequestException e) {
            if (e.is(Failure.CONNECTION_LOSS)) {
                err.println("No server answers: " + e.detail());
            } else if (e.is(Failure.AUTH_FAILED) && settings.sasl() != null) {
                err.println("The SASL login fails: " + e.detail() + ". Check the JAAS configuration.");
            } else {
                throw e;
            }
            return null;
        }
    }

    /// @return whether another attempt can succeed
    private static boolean explain(ClientSettings settings, RequestException failure, PrintWriter err)
            throws InterruptedException {
        List<RunningServer> asked = RunningServer.askBriefly(settings.servers().servers(), Probe.with(settings.tls()));
        RunningServer.refusals(asked).forEach(err::println);
        if (asked.stream().allMatch(RunningServer::refuses)) {
            return false;
        }
        err.println("No server answers yet (" + failure.detail() + "). Still trying.");
        err.flush();
        return true;
    }
}
