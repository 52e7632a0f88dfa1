package io.quorate.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.SessionId;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.transport.tls.KeyFile;
import io.quorate.transport.tls.KeyMaterial;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The shell over TLS, at a server that greets and hangs up. The JDK's keytool makes the keys.
final class TlsTest {
    private static final String PASSWORD = "password";

    @TempDir
    private static Path directory;

    @BeforeAll
    static void makeKeys() throws Exception {
        for (String who : List.of("server", "client")) {
            Path store = directory.resolve(who + ".p12");
            keytool(store, "-genkeypair -alias %s -keyalg EC -dname CN=%1$s -ext SAN=ip:127.0.0.1".formatted(who));
            Files.writeString(
                    directory.resolve(who + ".crt.pem"),
                    pem("CERTIFICATE", load(who).getCertificate(who).getEncoded()));
        }
        byte[] key = load("client").getKey("client", PASSWORD.toCharArray()).getEncoded();
        String certificate = Files.readString(directory.resolve("client.crt.pem"));
        Files.writeString(directory.resolve("client.pem"), pem("PRIVATE KEY", key) + certificate);
    }

    private static String pem(String label, byte[] content) {
        return "-----BEGIN %s-----\n%s\n-----END %1$s-----\n"
                .formatted(label, Base64.getMimeEncoder().encodeToString(content));
    }

    private static void keytool(Path store, String arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"));
        command.addAll(List.of(arguments.split(" ", -1)));
        command.addAll(List.of("-keystore", store.toString(), "-storepass", PASSWORD, "-storetype", "PKCS12"));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
    }

    private static KeyStore load(String who) throws Exception {
        return KeyStore.getInstance(directory.resolve(who + ".p12").toFile(), PASSWORD.toCharArray());
    }

    /// Wants a certificate of the client and answers one handshake.
    private static SSLServerSocket serve() throws Exception {
        var keys = KeyMaterial.keyManagers(new KeyFile(directory.resolve("server.p12"), KeyFile.Form.PKCS12, PASSWORD));
        var trust = KeyMaterial.trustManagers(new KeyFile(directory.resolve("client.crt.pem"), KeyFile.Form.PEM, null));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, trust, null);
        SSLServerSocket socket = (SSLServerSocket)
                context.getServerSocketFactory().createServerSocket(0, 10, InetAddress.getLoopbackAddress());
        socket.setNeedClientAuth(true);
        Thread.ofVirtual().start(() -> greet(socket));
        return socket;
    }

    private static void greet(ServerSocket listener) {
        while (!listener.isClosed()) {
            try (Socket connection = listener.accept()) {
                DataInputStream in = new DataInputStream(connection.getInputStream());
                in.readNBytes(in.readInt());
                JuteWriter out = new JuteWriter();
                int begin = out.beginBuffer();
                ClientCodec.writeMessage(
                        new ServerMessage.Handshake(
                                new ConnectResponse(10_000, new SessionId(1), new byte[16], true, false)),
                        out);
                out.endBuffer(begin);
                connection.getOutputStream().write(out.toByteArray());
                in.readNBytes(in.readInt());
            } catch (IOException _) {
                // A client that does not trust us hangs up; the end of a test hangs up on everybody.
            }
        }
    }

    private Outcome connect(int port, String... lines) throws Exception {
        return Outcome.at(
                "127.0.0.1:" + port,
                List.of(
                        "-client-configuration",
                        configuration(lines),
                        "-timeout",
                        "60000",
                        "-waitforconnection",
                        "version"));
    }

    private static String configuration(String... lines) throws IOException {
        Path file = directory.resolve("client.properties");
        Files.writeString(file, "zookeeper.client.secure=true\n" + String.join("\n", lines) + "\n");
        return file.toString();
    }

    private static String stores(String password, String trusted) {
        return property("keyStore.location", file("client.p12")) + "\n" + property("keyStore.password", password) + "\n"
                + property("trustStore.location", file(trusted));
    }

    private static String property(String key, String value) {
        return "zookeeper.ssl." + key + "=" + value;
    }

    private static String file(String name) {
        return directory.resolve(name).toString();
    }

    @Test
    void bothSidesShowTheirCertificates() throws Exception {
        try (SSLServerSocket server = serve()) {
            Outcome stores = connect(server.getLocalPort(), stores(PASSWORD, "server.crt.pem"));
            assertThat(stores.err()).isEmpty();
            assertThat(stores.exitCode()).isZero();
            Path passwordFile = Files.writeString(directory.resolve("password"), PASSWORD + "\n");
            Outcome files = connect(
                    server.getLocalPort(),
                    property("keyStore.location", file("server.p12")),
                    property("client.keyStore.location", file("client.pem")),
                    property("client.keyStore.passwordPath", passwordFile.toString()),
                    property("trustStore.location", file("server.crt.pem")));
            assertThat(files.err()).isEmpty();
            assertThat(files.exitCode()).isZero();
        }
    }

    @Test
    void serverThatIsNotTrustedIsLeft() throws Exception {
        try (SSLServerSocket server = serve()) {
            // A request fails as soon as the handshake has failed. With -waitforconnection, the shell would end at its
            // timeout instead, perhaps in the middle of the first handshake.
            String file = configuration(stores(PASSWORD, "client.crt.pem"));
            Outcome outcome = Outcome.at(
                    "127.0.0.1:" + server.getLocalPort(),
                    List.of("-client-configuration", file, "-timeout", "60000", "ls", "/"));
            assertThat(outcome.err()).contains("127.0.0.1:" + server.getLocalPort(), "PKIX path");
            assertThat(outcome.exitCode()).isEqualTo(1);
        }
    }

    @Test
    void storeThatCannotBeOpenedIsNamed() throws Exception {
        Outcome outcome = connect(1, stores("wrong", "server.crt.pem"));
        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.err()).contains("zookeeper.ssl.keyStore.location", "client.p12");
    }
}
