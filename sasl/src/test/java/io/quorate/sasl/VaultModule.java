package io.quorate.sasl;

import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.spi.LoginModule;

/// A custom login module. It yields no principal, and a password that is not in the JAAS file.
public final class VaultModule implements LoginModule {
    @Override
    public void initialize(Subject subject, CallbackHandler handler, Map<String, ?> state, Map<String, ?> options) {
        if (options.get("entry") instanceof String user) {
            subject.getPublicCredentials().add(user);
            subject.getPrivateCredentials().add("wonder");
        }
    }

    @Override
    public boolean login() {
        return true;
    }

    @Override
    public boolean commit() {
        return true;
    }

    @Override
    public boolean abort() {
        return false;
    }

    @Override
    public boolean logout() {
        return true;
    }
}
