package io.quorate.benchmark.survey;

import static io.quorate.benchmark.survey.Fixture.once;
import static io.quorate.benchmark.survey.OperationFeatures.EPHEMERALS;
import static io.quorate.benchmark.survey.OperationFeatures.SESSIONS;
import static io.quorate.benchmark.survey.OperationFeatures.op;

import io.quorate.benchmark.survey.Feature.Operation;
import io.quorate.benchmark.survey.Feature.Size;
import io.quorate.client.CreateMode;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Map;
import java.util.stream.Stream;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;

/// The operations that open, keep, authenticate and close a session.
final class SessionFeatures {
    private SessionFeatures() {}

    static Stream<Feature> all() {
        return Stream.concat(
                OperationFeatures.withTls(sessions()),
                Stream.of(op(OpCode.SASL, "", SESSIONS, SessionFeatures::sasl).on(Setup.SASL)));
    }

    private static Stream<Feature> sessions() {
        return Stream.of(
                op(OpCode.CREATE_SESSION, "", SESSIONS, f -> {
                    f.others(f.size);
                    return once(() -> f.newSession().close());
                }),
                op(OpCode.CREATE_SESSION, "-resume", SESSIONS, f -> {
                    f.others(f.size);
                    return once(f.session::reconnect);
                }),
                op(
                        OpCode.CLOSE_SESSION,
                        "",
                        EPHEMERALS,
                        f -> once(() -> {
                            var owner = new ArrayList<Session>();
                            f.unmeasured(() -> {
                                owner.add(f.newSession());
                                // Fails if the previous session has left a znode.
                                f.children(owner.getFirst(), f.size, CreateMode.EPHEMERAL);
                            });
                            owner.getFirst().close();
                        })),
                op(OpCode.PING, "", SESSIONS, f -> {
                    f.others(f.size);
                    return once(() -> f.session.call(new Request.Bare(OpCode.PING)));
                }),
                op(
                        OpCode.AUTH,
                        "",
                        new Size(20, "bytes"),
                        f -> once(() -> f.session.logIn("user", "x".repeat(f.size)))),
                op(OpCode.WHO_AM_I, "", new Size(2, "logins"), f -> {
                    for (int i = 0; i < f.size; i++) {
                        f.session.logIn("user-" + i, "secret");
                    }
                    // The address is an identity too.
                    Request request = new Request.Bare(OpCode.WHO_AM_I);
                    return f.repeat(
                            request,
                            Response.Identities.class,
                            r -> r.identities().size() > f.size);
                }));
    }

    /// A login with DIGEST-MD5 on a new connection. ZooKeeper prepares the login when it accepts the connection.
    private static Operation sasl(Fixture f) throws IOException {
        Session session = f.others(f.size).getFirst();
        return once(() -> {
            session.reconnect();
            SaslClient client = Sasl.createSaslClient(
                    new String[] {"DIGEST-MD5"},
                    Setup.USER,
                    "zookeeper",
                    "zk-sasl-md5",
                    Map.of(),
                    SessionFeatures::answer);
            for (byte[] token = new byte[0]; !client.isComplete(); ) {
                token = client.evaluateChallenge(((Response.Token) session.call(new Request.Sasl(token))).token());
            }
        });
    }

    private static void answer(Callback[] callbacks) {
        for (Callback callback : callbacks) {
            switch (callback) {
                case NameCallback name -> name.setName(Setup.USER);
                case PasswordCallback password -> password.setPassword(Setup.PASSWORD.toCharArray());
                case RealmCallback realm -> realm.setText(realm.getDefaultText());
                default -> throw new IllegalArgumentException("unexpected " + callback);
            }
        }
    }
}
