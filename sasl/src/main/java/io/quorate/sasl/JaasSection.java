package io.quorate.sasl;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;

/// A section of the {@link JaasFile}, with its modules.
///
/// @param entry the name by which Java knows the section
record JaasSection(String name, String entry, List<AppConfigurationEntry> modules) {
    /// The prefix of an option that defines a user's password.
    static final String USER_PREFIX = "user_";

    /// ZooKeeper's module, in any package, and Kafka's two. They only hold options, so their classes need not
    /// be on the class path.
    private static final List<String> PASSWORD_MODULES = List.of(
            "DigestLoginModule",
            "org.apache.kafka.common.security.plain.PlainLoginModule",
            "org.apache.kafka.common.security.scram.ScramLoginModule");

    /// Merges the options of all modules. As in ZooKeeper, the last module wins for a user's password, and the
    /// first for all other options.
    Map<String, String> options() {
        Map<String, String> options = new HashMap<>();
        for (AppConfigurationEntry module : modules) {
            module.getOptions().forEach((key, value) -> {
                if (key.startsWith(USER_PREFIX) || !options.containsKey(key)) {
                    options.put(key, String.valueOf(value));
                }
            });
        }
        return options;
    }

    /// Guesses the mechanism without logging in. For a custom module, only a login gives a certain answer.
    Mechanism expectedMechanism() {
        boolean hasUsers = options().keySet().stream().anyMatch(key -> key.startsWith(USER_PREFIX));
        return hasOnlyPasswords() || (hasUsers && !hasKerberosModule()) ? Mechanism.DIGEST_MD5 : Mechanism.GSSAPI;
    }

    boolean hasOnlyPasswords() {
        return modulesToRun().findAny().isEmpty();
    }

    /// Java's entries do not implement `equals`.
    boolean isSameAs(JaasSection other) {
        return content().equals(other.content());
    }

    private List<Object> content() {
        List<Object> parts = new ArrayList<>();
        for (AppConfigurationEntry module : modules) {
            parts.add(List.of(module.getLoginModuleName(), module.getControlFlag(), module.getOptions()));
        }
        return parts;
    }

    boolean hasKerberosModule() {
        return modulesToRun().anyMatch(module -> module.getLoginModuleName().endsWith("Krb5LoginModule"));
    }

    /// Runs all modules except the password modules. The subject is empty if there are no other modules.
    Subject login() throws LoginFailure {
        Subject subject = new Subject();
        AppConfigurationEntry[] modulesToRun = modulesToRun().toArray(AppConfigurationEntry[]::new);
        if (modulesToRun.length == 0) {
            return subject;
        }
        Configuration filtered = new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String ignored) {
                return modulesToRun;
            }
        };
        try {
            // Only the two-argument constructor honors the security property auth.login.defaultCallbackHandler.
            LoginContext context = modulesToRun.length == modules.size()
                    ? new LoginContext(entry, subject)
                    : new LoginContext(name, subject, null, filtered);
            context.login();
            return subject;
        } catch (LoginException | SecurityException e) {
            throw new LoginFailure(
                    "The login of section " + name + " of the JAAS configuration failed: " + reason(e), e);
        }
    }

    /// Without a ticket or a key, Java's module wants to ask for a password, and reports only that it cannot.
    private String reason(Exception failure) {
        String message = String.valueOf(failure.getMessage());
        return hasKerberosModule() && (message.contains("No CallbackHandler") || message.contains("Unable to obtain"))
                ? "there is no Kerberos ticket or key; run kinit, or check keyTab and principal (" + message.strip()
                        + ")"
                : message;
    }

    /// The modules to run. A password module always succeeds, so none runs after a `sufficient` one.
    private Stream<AppConfigurationEntry> modulesToRun() {
        return modules.stream()
                .takeWhile(module -> !isPasswordModule(module)
                        || !AppConfigurationEntry.LoginModuleControlFlag.SUFFICIENT.equals(module.getControlFlag()))
                .filter(module -> !isPasswordModule(module));
    }

    private static boolean isPasswordModule(AppConfigurationEntry module) {
        return PASSWORD_MODULES.stream().anyMatch(module.getLoginModuleName()::endsWith);
    }
}
