package io.quorate.runtime.audit;

import io.quorate.sasl.Login;
import io.quorate.sasl.LoginListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes this server's SASL logins to the server log and the audit log.
///
/// @param audit null if the audit log is disabled
public record LoginLog(@Nullable AuditLog audit) implements LoginListener {
    private static final Logger LOG = LoggerFactory.getLogger(Login.class);

    @Override
    public void said(String message) {
        LOG.info(message);
    }

    @Override
    public void attempted(Attempt attempt, @Nullable String user, boolean successful) {
        if (audit != null) {
            audit.write(attempt, user, successful);
        }
    }
}
