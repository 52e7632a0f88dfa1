package io.quorate.sasl;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.Security;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;

/// The JAAS configuration of this process, usually the file that `java.security.auth.login.config` names.
final class JaasFile {
    private static final String PROPERTY = "java.security.auth.login.config";
    private static final String DEFAULT_PROVIDER = "sun.security.provider.ConfigFile";
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /// Java replaces `${name}` in a value with a system property, and has no escape for it.
    private static final String DOLLAR = "quorate.dollar";

    /// The start of Java's message, in English or Chinese.
    private static final Pattern LINE = Pattern.compile("[^\n]*\n\\s*(?:Line|\u884c) ([\\d,]+):");

    private JaasFile() {}

    /// Returns the section as Java has first read it; null if there is no JAAS configuration or no such section.
    ///
    /// @throws LoginFailure if the configuration cannot be read
    static @Nullable JaasSection section(String name) throws LoginFailure {
        return section(name, false);
    }

    /// Like {@link #section}, but reads the file again. The JVM keeps its own copy, as the file may be half-written.
    static @Nullable JaasSection currentSection(String name) throws LoginFailure {
        return section(name, true);
    }

    private static @Nullable JaasSection section(String name, boolean readsAgain) throws LoginFailure {
        String file = System.getProperty(PROPERTY);
        if (file == null && !isConfiguredOtherwise()) {
            return null;
        }
        System.setProperty(DOLLAR, "$");
        try {
            Configuration configuration = readsAgain ? readAgain() : Configuration.getConfiguration();
            // Java takes a byte-order mark for a part of the first section's name.
            for (String entry : List.of(name, BYTE_ORDER_MARK + name)) {
                AppConfigurationEntry[] modules = configuration.getAppConfigurationEntry(entry);
                if (modules != null && modules.length > 0) {
                    return new JaasSection(name, entry, Arrays.asList(modules));
                }
            }
            return null;
        } catch (SecurityException | NoSuchAlgorithmException e) {
            if (file == null) {
                // As in ZooKeeper, which may have run with such a file for years.
                return null;
            }
            // Without the cause: Java's messages quote the file, and so its passwords.
            throw new LoginFailure("The JAAS configuration " + file + " cannot be read: " + reason(file, e) + ".");
        }
    }

    private static Configuration readAgain() throws NoSuchAlgorithmException {
        Configuration installed = Configuration.getConfiguration();
        if (installed.getClass().getName().equals(DEFAULT_PROVIDER)) {
            return Configuration.getInstance("JavaLoginConfig", null);
        }
        installed.refresh();
        return installed;
    }

    static String lacks(String section) {
        return "There is no section " + section + " in the JAAS configuration ("
                + System.getProperty(PROPERTY, "-D" + PROPERTY + " is not set") + ").";
    }

    /// Java's other sources. Asking for a configuration that does not exist would make Java cache an empty one.
    private static boolean isConfiguredOtherwise() {
        return Security.getProperty("login.config.url.1") != null
                || !DEFAULT_PROVIDER.equals(Objects.requireNonNullElse(
                        Security.getProperty("login.configuration.provider"), DEFAULT_PROVIDER))
                || new File(System.getProperty("user.home"), ".java.login.config").exists();
    }

    private static String reason(String file, Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        String message = String.valueOf(cause.getMessage());
        if (file.contains(":/") || file.contains("${")) {
            return syntaxError(message, "it is missing, unreadable or invalid");
        }
        try {
            // A leading `=` tells Java to ignore its other sources.
            Path path = Path.of(file.startsWith("=") ? file.substring(1) : file);
            if (Files.isDirectory(path)) {
                return "it is a directory";
            }
            return syntaxError(message, "it has a syntax error")
                    + encodingAdvice(new String(Files.readAllBytes(path), StandardCharsets.UTF_8));
        } catch (NoSuchFileException | InvalidPathException e) {
            return "it does not exist";
        } catch (AccessDeniedException e) {
            return "permission denied";
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static String syntaxError(String message, String otherwise) {
        Matcher line = LINE.matcher(message);
        if (message.startsWith("unable to expand property") || message.endsWith("expanded to empty value")) {
            return "a value has ${...}, but no such system property is set, or it is empty. For the characters ${"
                    + " in a password, write ${" + DOLLAR + "}{";
        } else if (line.lookingAt()) {
            return "it has a syntax error in or before line " + line.group(1)
                    + ". Put values in double quotes, end modules and sections with ; and begin comments with //";
        } else if (message.contains("read [end of file]")) {
            return "it ends within a section; expected }; at its end";
        } else if (message.contains("Invalid control flag")) {
            return "a module's name is not followed by required, requisite, sufficient or optional";
        }
        return message.contains("multiple entries") ? "two sections have the same name" : otherwise;
    }

    private static String encodingAdvice(String text) {
        if (text.indexOf('\0') >= 0) {
            return ". The file is in UTF-16: save it as UTF-8";
        } else if (text.startsWith(BYTE_ORDER_MARK)) {
            return ". The file begins with a byte-order mark: save it as UTF-8 without one";
        }
        return text.indexOf('\u00a0') >= 0 ? ". The file has non-breaking spaces: replace them with spaces" : "";
    }
}
