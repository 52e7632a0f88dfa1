package io.quorate.sasl;

import java.io.IOException;
import java.util.function.Function;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.RealmCallback;
import org.jspecify.annotations.Nullable;

/// Handles the callbacks of Java's SASL mechanisms.
///
/// @param passwords returns the password of a user, or null if the user is unknown
/// @param naming gives the authorized id of an authenticated principal. An id that the client requests is ignored
record SaslCallbacks(Function<String, @Nullable String> passwords, Naming naming) implements CallbackHandler {
    @Override
    public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
        String name = "";
        for (Callback callback : callbacks) {
            switch (callback) {
                case NameCallback request -> {
                    // On both sides, the mechanism proposes the name of the client's user.
                    name = request.getDefaultName();
                    request.setName(name);
                }
                case PasswordCallback request -> {
                    String password = passwords.apply(name);
                    if (password != null) {
                        request.setPassword(password.toCharArray());
                    }
                }
                case RealmCallback request -> request.setText(request.getDefaultText());
                case AuthorizeCallback request -> {
                    request.setAuthorizedID(naming.of(request.getAuthenticationID()));
                    request.setAuthorized(true);
                }
                default -> throw new UnsupportedCallbackException(callback);
            }
        }
    }
}
