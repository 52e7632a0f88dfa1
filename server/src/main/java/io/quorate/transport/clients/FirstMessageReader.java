package io.quorate.transport.clients;

import io.quorate.model.OpCode;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.FourLetters;
import io.quorate.protocol.client.Request;
import io.quorate.replica.Event;
import io.quorate.transport.clients.statistics.CloseReason;
import io.quorate.transport.tls.Encryption;
import org.jspecify.annotations.Nullable;

/// Reads the first message of a client: a session handshake or a four-letter word. Runs on the connection's
/// event loop.
record FirstMessageReader(ClientListener listener) {
    /// Far more than any handshake needs. The limit is low because the client is still anonymous.
    private static final int MAX_HANDSHAKE_BYTES = 64 << 10;

    /// The first two bytes of a TLS client: the record type and the major version.
    private static final int TLS_HANDSHAKE = 0x1603;

    /// Returns whether a complete handshake was consumed.
    boolean read(ClientConnection connection, IncomingFrames incoming) {
        int length = incoming.length();
        if (FourLetters.isWord(length)) {
            readWord(connection, incoming, length);
            return false;
        }
        int max = Math.min(listener.settings().requests().maxFrameBytes(), MAX_HANDSHAKE_BYTES);
        if (length < 0 || length > max) {
            connection.close(
                    CloseReason.FRAME_LENGTH,
                    length >>> Short.SIZE == TLS_HANDSHAKE
                            ? "the client uses TLS. Connect it to secureClientPort, or set client.portUnification=true"
                            : "length " + length + ", expected a connect request of at most " + max + " bytes");
            return false;
        }
        if (!incoming.isComplete(length)) {
            return false;
        }
        dispatch(connection, incoming.take(length));
        return true;
    }

    private void readWord(ClientConnection connection, IncomingFrames incoming, int letters) {
        // A disabled word is rejected without waiting for its argument.
        boolean allowed = listener.words().allows(FourLetters.word(letters));
        int argumentBytes = allowed ? FourLetters.argumentBytes(letters) : 0;
        if (!incoming.isComplete(argumentBytes)) {
            return;
        }
        String word = FourLetters.word(letters, incoming.take(argumentBytes));
        connection.awaitWord();
        if (listener.words().isQuick(word)) {
            connection.writeWord(letters, answer(connection, word));
            return;
        }
        Thread.ofVirtual().name("four-letter-word").start(() -> {
            String answer = null;
            try {
                answer = answer(connection, word);
            } finally {
                connection.sendWordReply(letters, answer);
            }
        });
    }

    private @Nullable String answer(ClientConnection connection, String word) {
        return listener.words()
                .answer(word, listener::table, connection.remote().getAddress());
    }

    private void dispatch(ClientConnection connection, byte[] frame) {
        ConnectRequest request;
        try {
            request = ClientCodec.readConnectRequest(frame);
        } catch (MalformedException e) {
            connection.close(CloseReason.BAD_HANDSHAKE, String.valueOf(e.getMessage()));
            return;
        }
        String subject = Encryption.subject(connection.channel());
        if (!listener.handshakes().admits(request, connection.remote().getAddress(), subject)) {
            connection.close(CloseReason.TOO_MANY_HANDSHAKES, "the tokens of connection_throttle_tokens are used up");
            return;
        }
        connection.awaitSession();
        connection.onRequest(new Request.CreateSession(request.timeoutMillis()), OpCode.CREATE_SESSION, 0, 0);
        connection
                .delivery()
                .requestBatch()
                .add(
                        new Event.ClientHandshake(
                                connection.id(),
                                request,
                                connection.address(),
                                subject,
                                InternalConnections.contains(connection.channel())),
                        connection.account().sender(),
                        false,
                        frame.length);
    }
}
