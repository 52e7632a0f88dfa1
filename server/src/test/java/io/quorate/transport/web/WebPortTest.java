package io.quorate.transport.web;

import static io.quorate.Loopback.exchange;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Loopback;
import io.quorate.transport.PortUnavailableException;
import io.quorate.transport.tls.Encryption;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Requests come from the JDK's HTTP client, or from a plain socket for unusual and malformed input.
final class WebPortTest {
    private static final int MANY_BYTES = 3_000_000;

    private final CompletableFuture<Boolean> gone = new CompletableFuture<>();
    private final CompletableFuture<Boolean> slowBegan = new CompletableFuture<>();
    private final CompletableFuture<String> slowMayEnd = new CompletableFuture<>();

    @AutoClose
    private final WebPort web = new WebPort("tests", Encryption.NONE, new WebHandler() {
        @Override
        public boolean isQuick(String path) {
            return path.equals("/quick");
        }

        @Override
        public WebResponse answer(WebRequest request) throws IOException {
            return WebPortTest.this.answer(request);
        }
    });

    @AutoClose
    private final HttpClient client = HttpClient.newHttpClient();

    private final int port = web.start(Loopback.ANY_PORT);

    private WebResponse answer(WebRequest request) throws IOException {
        return switch (request.path()) {
            case "/hello" ->
                WebResponse.text(
                        200, "text/plain", "hello " + request.parameters().get("name"));
            case "/length" ->
                WebResponse.text(
                        200, "text/plain", String.valueOf(request.body().readAllBytes().length));
            case "/quick" -> {
                int length = request.body().readAllBytes().length
                        + Integer.parseInt(request.parameters().get("more"));
                yield WebResponse.text(200, "text/plain", "#".repeat(length));
            }
            case "/ignore" -> WebResponse.text(200, "text/plain", "ignored");
            case "/slow" -> {
                slowBegan.complete(true);
                yield WebResponse.text(200, "text/plain", slowMayEnd.join());
            }
            case "/many" ->
                new WebResponse(200, "application/octet-stream", Map.of("x", "y"), out -> {
                    for (int i = 0; i < MANY_BYTES / 1000; i++) {
                        out.write(new byte[1000]);
                    }
                });
            case "/endless" ->
                new WebResponse(200, "text/plain", Map.of(), out -> {
                    try {
                        while (true) {
                            out.write("tick\n".getBytes(US_ASCII));
                            out.flush();
                        }
                    } catch (IOException e) {
                        gone.complete(true);
                        throw e;
                    }
                });
            default -> throw new IllegalStateException("a fault of a page");
        };
    }

    private HttpRequest.Builder to(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .version(HttpClient.Version.HTTP_1_1);
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return client.send(to(path).build(), BodyHandlers.ofString());
    }

    private Socket open(String firstBytes) throws IOException {
        Socket socket = Loopback.connect(port);
        socket.getOutputStream().write(firstBytes.getBytes(US_ASCII));
        return socket;
    }

    @Test
    void requestsAreAnsweredInSequence() throws Exception {
        for (String name : new String[] {"Ada", "Zo%C3%AB"}) {
            assertThat(get("/hello?name=" + name).body()).startsWith("hello ");
        }
        assertThat(get("/hello?name=Zo%C3%AB").body()).isEqualTo("hello Zoë");
    }

    @Test
    void longRepliesAreChunked() throws Exception {
        HttpResponse<byte[]> many = client.send(to("/many").build(), BodyHandlers.ofByteArray());
        assertThat(many.body()).hasSize(MANY_BYTES);
        assertThat(many.headers().firstValue("x")).contains("y");
        assertThat(many.headers().firstValue("transfer-encoding")).contains("chunked");
    }

    @Test
    void aQuickRequestMayHaveALongReplyOrABody() throws Exception {
        assertThat(get("/quick?more=" + MANY_BYTES).body()).hasSize(MANY_BYTES);
        HttpRequest post =
                to("/quick?more=0").POST(BodyPublishers.ofString("body")).build();
        assertThat(client.send(post, BodyHandlers.ofString()).body()).isEqualTo("####");
    }

    @Test
    void manyQuickRequestsMayBePipelined() throws Exception {
        String request = "GET /quick?more=1 HTTP/1.1\r\n";
        try (Socket socket = open((request + "\r\n").repeat(99) + request + "Connection: close\r\n\r\n")) {
            String replies = new String(socket.getInputStream().readAllBytes(), US_ASCII);
            assertThat(replies.chars().filter(each -> each == '#').count()).isEqualTo(100);
        }
    }

    @Test
    void bodiesOfAnyLengthAreRead() throws Exception {
        for (int length : new int[] {0, 1, 100_000, MANY_BYTES}) {
            HttpRequest post = to("/length")
                    .POST(BodyPublishers.ofByteArray(new byte[length]))
                    .build();
            assertThat(client.send(post, BodyHandlers.ofString()).body()).isEqualTo(String.valueOf(length));
        }
    }

    @Test
    void anUnreadBodyClosesOnlyItsConnection() throws Exception {
        HttpRequest post =
                to("/ignore").POST(BodyPublishers.ofByteArray(new byte[100])).build();
        HttpResponse<String> answer = client.send(post, BodyHandlers.ofString());
        assertThat(answer.body()).isEqualTo("ignored");
        assertThat(answer.headers().firstValue("connection")).contains("close");
        assertThat(get("/hello?name=Ada").body()).isEqualTo("hello Ada");
    }

    @Test
    void pipelinedRequestsAreAnsweredInOrder() throws Exception {
        String one = "GET /hello?name=1 HTTP/1.1\r\nHost: x\r\n\r\n";
        String two = "GET /hello?name=2 HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
        assertThat(exchange(port, one + two)).containsSubsequence("HTTP/1.1 200", "hello 1", "HTTP/1.1 200", "hello 2");
    }

    @Test
    void anHttp10ReplyEndsWithTheConnection() throws Exception {
        assertThat(exchange(port, "GET /many HTTP/1.0\r\n\r\n"))
                .startsWith("HTTP/1.0 200")
                .hasSizeGreaterThan(MANY_BYTES);
    }

    @Test
    void headReturnsNoBody() throws Exception {
        assertThat(exchange(port, "HEAD /hello?name=x HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"))
                .contains("content-length: 7")
                .endsWith("\r\n\r\n");
    }

    @Test
    void aRequestMayArriveByteByByte() throws Exception {
        String request = "GET /hello?name=x HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
        try (Socket socket = Loopback.connect(port)) {
            for (byte drop : request.getBytes(US_ASCII)) {
                socket.getOutputStream().write(drop);
                // A round trip on another connection lets the server read this byte alone.
                assertThat(exchange(port, request)).endsWith("hello x");
            }
            assertThat(new String(socket.getInputStream().readAllBytes(), US_ASCII))
                    .endsWith("hello x");
        }
    }

    @Test
    void nonsenseIsRefused() throws Exception {
        assertThat(exchange(port, "what is this\r\n\r\n")).startsWith("HTTP/1.1 400");
        assertThat(exchange(port, "GET /" + "a".repeat(10_000) + " HTTP/1.1\r\n\r\n"))
                .startsWith("HTTP/1.1 414");
        assertThat(exchange(port, "GET / HTTP/1.1\r\nx: " + "a".repeat(20_000) + "\r\n\r\n"))
                .startsWith("HTTP/1.1 431");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /hello?%zz HTTP/1.1",
                "GET /hello?name=% HTTP/1.1",
                "GET /%zz HTTP/1.1",
                "GET /%zz HTTP/1.1\r\nno colon",
                "POST /length HTTP/1.1\r\nContent-Length: many",
                "POST /length HTTP/1.1\r\nContent-Length: -1",
                "POST /length HTTP/1.1\r\nContent-Length: 99999999999999999999"
            })
    void aMalformedRequestGetsStatus400(String head) throws Exception {
        assertThat(exchange(port, head + "\r\nHost: x\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 400");
    }

    @Test
    void aBodyThatEndsInAMalformedChunkIsNotTakenForComplete() throws Exception {
        String head = "POST /length HTTP/1.1\r\nTransfer-Encoding: chunked\r\nConnection: close\r\n\r\n";
        assertThat(exchange(port, head + "1\r\na\r\n0\r\n\r\n")).endsWith("1");
        assertThat(exchange(port, head + "1\r\na\r\nzz\r\n")).isEmpty();
    }

    /// Proxies send this form.
    @Test
    void theTargetMayBeAWholeUrl() throws Exception {
        assertThat(exchange(port, "GET http://x:8080/hello?name=Ada HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"))
                .endsWith("hello Ada");
    }

    /// Browsers and many libraries read the reply only after they have sent the whole request.
    @Test
    void theReplyToALargeBodyThatIsNotReadArrives() throws Exception {
        int parts = 32;
        byte[] part = new byte[1 << 20];
        try (Socket socket = open("POST /ignore HTTP/1.1\r\nContent-Length: " + parts * part.length + "\r\n\r\n")) {
            for (int i = 0; i < parts; i++) {
                socket.getOutputStream().write(part);
            }
            assertThat(new String(socket.getInputStream().readAllBytes(), US_ASCII))
                    .endsWith("ignored");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "GET /hello HT",
                "GET /hello HTTP/1.1\r\n\r\n",
                "POST /length HTTP/1.1\r\nContent-Length: 5\r\n\r\n1"
            })
    void silentConnectionsMakeRoomButARequestInProgressStays(String sentByEach) throws Exception {
        List<Socket> silent = new ArrayList<>();
        try (Socket working = open("GET /slow HTTP/1.1\r\nConnection: close\r\n\r\n")) {
            slowBegan.join();
            for (int i = 0; i < 300; i++) {
                silent.add(open(sentByEach));
            }
            assertThat(exchange(port, "GET /hello?name=Ada HTTP/1.1\r\nConnection: close\r\n\r\n"))
                    .endsWith("hello Ada");
            slowMayEnd.complete("done");
            assertThat(new String(working.getInputStream().readAllBytes(), US_ASCII))
                    .endsWith("done");
            assertThat(silent).anyMatch(WebPortTest::isClosedByTheServer);
        } finally {
            slowMayEnd.complete("done");
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    private static boolean isClosedByTheServer(Socket socket) {
        try {
            var _ = socket.getInputStream().readAllBytes();
            return true;
        } catch (IOException e) {
            return !(e instanceof SocketTimeoutException);
        }
    }

    @Test
    void aFailingHandlerDoesNotAffectOthers() throws Exception {
        assertThat(get("/fault").statusCode()).isEqualTo(500);
        assertThat(get("/hello?name=Ada").statusCode()).isEqualTo(200);
    }

    @Test
    void aDisconnectDuringAReplyIsNoticed() throws Exception {
        try (Socket socket = open("GET /endless HTTP/1.1\r\nHost: x\r\n\r\n")) {
            assertThat(socket.getInputStream().readNBytes(100)).hasSize(100);
        }
        assertThat(gone.get(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void aTakenPortIsNamed() {
        try (WebPort second = new WebPort("tests", Encryption.NONE, this::answer)) {
            assertThatThrownBy(() -> second.start(Loopback.at(port)))
                    .isInstanceOf(PortUnavailableException.class)
                    .hasMessageContaining(String.valueOf(port));
        }
    }
}
