package io.quorate.admin.jmx;

import static io.quorate.admin.jmx.BeanListing.JMX;
import static io.quorate.admin.jmx.BeanListing.invoke;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Opened;
import io.quorate.harness.Eventually;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.runtime.InProcessEnsemble;
import io.quorate.runtime.InProcessServers;
import io.quorate.transport.RawClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import javax.management.Attribute;
import javax.management.AttributeNotFoundException;
import javax.management.InvalidAttributeValueException;
import javax.management.ObjectName;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What an operator sets or calls through JMX has its effect on a running server.
final class BeanOperationsTest {
    @TempDir
    Path directory;

    @AutoClose
    private final Opened opened = new Opened();

    private int port;

    private ObjectName start() throws Exception {
        port = opened.add(new InProcessServers()).startServing(directory, "").clientPort();
        return bean("name0=StandaloneServer_port" + port);
    }

    private static ObjectName bean(String pattern) {
        return Eventually.yields(
                pattern, () -> BeanListing.find(pattern).stream().findAny());
    }

    /// Asks for 30 s.
    private int grantedTimeoutMillis() throws IOException {
        RawClient client = opened.add(new RawClient(port));
        client.send(RawClient.handshake());
        return ByteBuffer.wrap(client.readFrame()).getInt(Integer.BYTES);
    }

    @Test
    void settingsApplyUntilTheFileChanges() throws Exception {
        ObjectName server = start();
        JMX.setAttribute(server, new Attribute("MinSessionTimeout", 100_000));
        assertThat(grantedTimeoutMillis()).as("the default maximum").isEqualTo(60_000);
        JMX.setAttribute(server, new Attribute("MaxSessionTimeout", 200_000));
        assertThat(grantedTimeoutMillis()).isEqualTo(100_000);
        JMX.setAttribute(server, new Attribute("MaxClientCnxnsPerHost", 2));
        assertThat(opened.add(new RawClient(port)).isClosedSilently()).isTrue();

        Files.writeString(directory.resolve("zoo.cfg"), "maxCnxns=1000\n", StandardOpenOption.APPEND);

        Eventually.passes(
                "the file applies", () -> assertThat(grantedTimeoutMillis()).isEqualTo(30_000));
        assertThat(JMX.getAttribute(server, "MaxClientCnxnsPerHost")).isEqualTo(60);
    }

    @Test
    void invalidSettingsAreRejectedWithAReason() throws Exception {
        ObjectName server = start();

        assertThatThrownBy(() -> JMX.setAttribute(server, new Attribute("ConnectionTokenFillTime", 0)))
                .isInstanceOf(InvalidAttributeValueException.class)
                .hasMessageContaining("connection_throttle_fill_time=0 cannot be used");
        assertThatThrownBy(() -> JMX.setAttribute(server, new Attribute("ConnectionDropIncrease", Double.NaN)))
                .isInstanceOf(InvalidAttributeValueException.class);
        assertThatThrownBy(() -> JMX.setAttribute(server, new Attribute("MaxSessionTimeout", "5")))
                .isInstanceOf(InvalidAttributeValueException.class);
        assertThatThrownBy(() -> JMX.setAttribute(server, new Attribute("TickTime", 5)))
                .isInstanceOf(AttributeNotFoundException.class)
                .hasMessageContaining("zoo.cfg");
        assertThat(JMX.getAttribute(server, "ConnectionTokenFillTime")).isEqualTo(1);
    }

    @Test
    void resetsChangeOnlyTheirOwnStatistics() throws Exception {
        ObjectName server = start();
        RawClient client = opened.add(new RawClient(port));
        client.send(RawClient.handshake(), RawClient.request(1, new Request.Bare(OpCode.PING)));
        client.send(RawClient.request(-4, new Request.Auth(0, "unknown", new byte[1])));
        var _ = client.readToTheEnd();
        assertThat(JMX.getAttribute(server, "AuthFailedCount")).isEqualTo(1L);
        assertThat((double) JMX.getAttribute(server, "AvgRequestLatency")).isPositive();

        assertThat(JMX.getAttribute(server, "NonMTLSLocalConnCount")).isEqualTo(1L);

        invoke(server, "resetNonMTLSConnCount");
        assertThat(JMX.getAttribute(server, "NonMTLSLocalConnCount")).isEqualTo(0L);
        invoke(server, "resetAuthFailedCount");
        invoke(server, "resetMaxLatency");
        assertThat(JMX.getAttribute(server, "AuthFailedCount")).isEqualTo(0L);
        assertThat(JMX.getAttribute(server, "MaxRequestLatency"))
                .isEqualTo(JMX.getAttribute(server, "MinRequestLatency"));
        assertThat((double) JMX.getAttribute(server, "AvgRequestLatency")).isPositive();

        invoke(server, "resetLatency");
        assertThat(JMX.getAttribute(server, "AvgRequestLatency")).isEqualTo(0.0);
        assertThat(JMX.getAttribute(server, "PacketsReceived")).isEqualTo(3L);
    }

    @Test
    void followerConnectsAgainAfterItsConnectionIsTerminated() throws Exception {
        InProcessEnsemble ensemble = opened.add(new InProcessEnsemble(directory));
        String pattern = "name5=\"id:" + ensemble.followers().getFirst().id() + "\",*";
        ObjectName first = bean(pattern);

        invoke(first, "terminateConnection");

        Eventually.passes(
                "it has a new connection",
                () -> assertThat(BeanListing.find(pattern)).hasSize(1).doesNotContain(first));
    }
}
