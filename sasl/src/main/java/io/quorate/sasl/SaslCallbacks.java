package io.quorate.sasl;

import java.io.IOException;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.RealmCallback;
import org.jspecify.annotations.Nullable;

/// Handles the callbacks of Java's SASL mechanisms.
abstract class SaslCallbacks implements CallbackHandler {
    @Override
    public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
        String name = null;
        for (Callback callback : callbacks) {
            switch (callback) {
                case NameCallback request -> {
                    name = name(request.getDefaultName());
                    request.setName(name);
                }
                case PasswordCallback request -> {
                    String password = password(name);
                    if (password != null) {
                        request.setPassword(password.toCharArray());
                    }
                }
                case RealmCallback request -> request.setText(request.getDefaultText());
                case AuthorizeCallback request -> {
                    request.setAuthorizedID(authorizedId(request.getAuthenticationID()));
                    request.setAuthorized(true);
                }
                default -> throw new UnsupportedCallbackException(callback);
            }
        }
    }

    /// @param proposed the mechanism's default name; on a server, the user name that the client sent
    abstract String name(@Nullable String proposed) throws IOException;

    /// Returns the password of a user, or null if the user is unknown.
    abstract @Nullable String password(@Nullable String name);

    /// Returns the authorized id for an authenticated `principal`. An authorization id requested by the client
    /// is ignored.
    abstract String authorizedId(String principal) throws IOException;
}
