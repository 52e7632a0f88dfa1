package io.quorate.model.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.model.Identity;
import io.quorate.model.SessionId;
import io.quorate.model.users.ProtectedSubtree.Grant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The stored form of a {@link Policy}: one line for each fact. Only the last field of a line may contain blanks.
public final class PolicyText {
    private static final String NAME = "(" + User.NAME + ")";
    private static final String HEX = "(\\p{XDigit}+)";
    private static final Pattern SECRET = line("secret", HEX);
    private static final Pattern OLD_SESSION = line("old-session", "0x(\\p{XDigit}{1,16})");
    private static final Pattern USER = line("(user|admin)", NAME);
    private static final Pattern PASSWORD =
            line("(password|revoked)", NAME, HEX, "(\\d{1,18})", "([1-9]\\d{0,6})", HEX, HEX, "sasl=(\\p{XDigit}*)");
    private static final Pattern LINK = line("link", NAME, HEX, "(sasl|x509):(.+)");
    private static final Pattern SUBTREE = line("(enforced|observed)", NAME, "(/.+)");
    private static final Pattern GRANT = line("(read|write)", NAME, "(/.+)");

    private String secret = "";
    private final List<SessionId> oldSessions = new ArrayList<>();
    private final Map<String, User> users = new HashMap<>();
    private final Map<ProtectedSubtree, List<Grant>> subtrees = new HashMap<>();

    /// Those of the last subtree.
    private List<Grant> grants = new ArrayList<>();

    private PolicyText() {}

    private static Pattern line(String... fields) {
        return Pattern.compile(String.join(" ", fields), Pattern.DOTALL);
    }

    /// Skips unknown lines, which a later release may have written.
    public static Policy decode(byte @Nullable [] data) {
        var text = new PolicyText();
        if (data != null) {
            new String(data, UTF_8).lines().forEach(text::read);
        }
        return text.secret.isEmpty()
                ? Policy.OFF
                : new Policy(
                        new SessionPasswords(text.secret, text.oldSessions),
                        text.users.values(),
                        text.subtrees.entrySet().stream()
                                .map(one -> one.getKey().with(one.getValue()))
                                .toList());
    }

    private void read(String line) {
        on(SECRET, line, fields -> secret = fields.group(1));
        on(OLD_SESSION, line, fields -> oldSessions.add(new SessionId(Long.parseUnsignedLong(fields.group(1), 16))));
        on(
                USER,
                line,
                fields -> users.put(
                        fields.group(2),
                        new User(fields.group(2), fields.group(1).equals("admin"), List.of(), List.of())));
        on(
                PASSWORD,
                line,
                fields -> users.computeIfPresent(
                        fields.group(2),
                        (_, user) -> user.with(new User.Password(
                                fields.group(3),
                                Long.parseLong(fields.group(4)),
                                fields.group(1).equals("revoked"),
                                Integer.parseInt(fields.group(5)),
                                fields.group(6),
                                fields.group(7),
                                fields.group(8)))));
        on(
                LINK,
                line,
                fields -> users.computeIfPresent(
                        fields.group(1),
                        (_, user) -> user.with(
                                new User.Link(fields.group(2), new Identity(fields.group(3), fields.group(4))))));
        on(SUBTREE, line, fields -> {
            grants = new ArrayList<>();
            subtrees.put(
                    new ProtectedSubtree(
                            fields.group(3), fields.group(2), fields.group(1).equals("enforced"), List.of()),
                    grants);
        });
        on(
                GRANT,
                line,
                fields -> grants.add(new Grant(
                        fields.group(2), fields.group(3), fields.group(1).equals("write"))));
    }

    private static void on(Pattern pattern, String line, Consumer<Matcher> action) {
        Matcher fields = pattern.matcher(line);
        if (fields.matches()) {
            action.accept(fields);
        }
    }

    public static byte[] encode(Policy policy) {
        var text = new StringBuilder();
        add(text, "secret", policy.sessions().secret());
        policy.sessions().lastOld().forEach(session -> add(text, "old-session", session));
        for (User user : policy.users()) {
            add(text, user.isAdmin() ? "admin" : "user", user.name());
            user.passwords()
                    .forEach(one -> add(
                            text,
                            one.isRevoked() ? "revoked" : "password",
                            user.name(),
                            one.id(),
                            one.sinceMillis(),
                            one.iterations(),
                            one.salt(),
                            one.hash(),
                            "sasl=" + one.saslHash()));
            user.links()
                    .forEach(link -> add(
                            text,
                            "link",
                            user.name(),
                            link.id(),
                            link.login().scheme() + ":" + link.login().id()));
        }
        for (ProtectedSubtree subtree : policy.subtrees()) {
            add(text, subtree.isEnforced() ? "enforced" : "observed", subtree.team(), subtree.root());
            subtree.grants()
                    .forEach(grant -> add(text, grant.isWrite() ? "write" : "read", grant.user(), grant.path()));
        }
        return text.toString().getBytes(UTF_8);
    }

    private static void add(StringBuilder text, Object... fields) {
        text.append(Stream.of(fields).map(Object::toString).collect(Collectors.joining(" ")))
                .append('\n');
    }
}
