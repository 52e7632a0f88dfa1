package io.quorate.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.admin.json.JsonRecords;
import io.quorate.model.ServerId;
import io.quorate.protocol.client.FourLetters;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// The messages of `quorate rejoin`. They use a word on the client port: a waiting server opens no session, and its
/// admin port is often closed to other machines, or taken by another server of its machine.
public final class RejoinWord {
    public static final String WORD = FourLetters.REJOIN;

    private static final String HMAC = "HmacSHA256";

    private RejoinWord() {}

    /// One of the three credentials is enough. Those that the sender lacks are empty.
    ///
    /// @param challenge from the server's last reply; empty to change nothing, and only get a reply
    /// @param file the random part of the name of a file that the sender has created; see {@link #fileOf}
    /// @param signature see {@link #sign}
    /// @param login `user:password` of the scheme `digest`
    public record Request(String challenge, String file, String signature, String login) {
        public static final Request QUERY = new Request("", "", "", "");

        /// The word with its argument.
        ///
        /// @throws IllegalArgumentException if the login is too long
        public String encode() {
            String text = Stream.of(challenge, file, signature, login)
                    .map(field -> URLEncoder.encode(field, UTF_8))
                    .collect(Collectors.joining("&"));
            if (text.length() > FourLetters.TEXT_BYTES) {
                throw new IllegalArgumentException("The login is too long.");
            }
            return WORD + text + " ".repeat(FourLetters.TEXT_BYTES - text.length());
        }

        /// Ignores the further fields of a later release. Empty if the argument is malformed.
        public static Optional<Request> decode(String argument) {
            try {
                List<String> fields = Stream.of(argument.strip().split("&", -1))
                        .map(field -> URLDecoder.decode(field, UTF_8))
                        .toList();
                return fields.size() < 4
                        ? Optional.empty()
                        : Optional.of(new Request(fields.get(0), fields.get(1), fields.get(2), fields.get(3)));
            } catch (IllegalArgumentException _) {
                return Optional.empty();
            }
        }

        @Override
        public String toString() {
            return WORD;
        }
    }

    public enum State {
        /// It waits for the command.
        WAITS,
        /// It has given up its history, and joins as soon as a leader admits it.
        JOINS,
        SERVES,
        /// It looks for a leader with its own history.
        LOOKS
    }

    public enum Result {
        OK,
        NOT_AUTHORIZED,
        REFUSED
    }

    /// @param reason why the request was refused, as a clause; otherwise empty
    /// @param holdings what each side holds, in English; empty if no histories are in conflict
    /// @param advice what the server needs from the operator, in English; empty if it needs nothing
    /// @param rivals all servers with writes, if no leader serves; one of them must keep its history
    public record Reply(
            long serverId,
            Result result,
            String reason,
            State state,
            String challenge,
            String holdings,
            String advice,
            List<Long> rivals) {
        public String encode() {
            return JsonRecords.MAPPER.writeValueAsString(this) + "\n";
        }

        /// Empty for the reply of a server that lacks the word.
        public static Optional<Reply> decode(String text) {
            return JsonRecords.read(text, Reply.class);
        }
    }

    /// The file that proves the right to write in `dataDir`, as for `quorate reload`. Empty for an invalid name.
    public static Optional<Path> fileOf(Path dataDir, String name) {
        return name.matches("[0-9a-f-]{36}")
                ? Optional.of(dataDir.resolve("rejoin-" + name + ".request"))
                : Optional.empty();
    }

    /// Proves the secret in `quorum.auth.secretPath` without sending it. It is valid for one request to one server.
    public static String sign(String secret, ServerId server, String challenge) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(secret.getBytes(UTF_8), HMAC));
            return HexFormat.of().formatHex(mac.doFinal(("rejoin " + server + " " + challenge).getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has " + HMAC, e);
        }
    }
}
