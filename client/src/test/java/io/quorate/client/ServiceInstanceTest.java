package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// The value and its JSON. The acceptance tests exchange instances with Curator itself.
class ServiceInstanceTest {
    private static final ServiceInstance PLAIN = ServiceInstance.of("a", "10.0.0.7", 8080);

    @Test
    void jsonHasCuratorsMembers() {
        assertThat(new String(InstanceJson.write("orders", PLAIN, 17), UTF_8)).isEqualTo("""
                {"name":"orders","id":"a","address":"10.0.0.7","port":8080,"sslPort":null,"payload":null,\
                "registrationTimeUTC":17,"serviceType":"DYNAMIC","uriSpec":null}""");
    }

    @Test
    void everyMemberIsReadAsItWasWrittenAndCountsForEquality() {
        List<ServiceInstance> instances = List.of(
                PLAIN,
                ServiceInstance.of("a", "10.0.0.7", 1),
                ServiceInstance.of("a", "fe80::1", 8080),
                ServiceInstance.of("订单\"\\", "主机\"\\😀", 65_535),
                PLAIN.withSslPort(8443),
                PLAIN.withEnabled(false),
                PLAIN.withPayload("\"blue\""),
                PLAIN.withPayload("{ \"port\": [1, -0.5e+3, true, null, {}, []], \"}\\\"\": \"😀\\u00e9\" }"));

        for (ServiceInstance instance : instances) {
            ServiceInstance read = InstanceJson.read(instance.id(), InstanceJson.write("s\"", instance, 1));
            assertThat(read).isEqualTo(instance).hasSameHashCodeAs(instance);
            assertThat(instances).containsOnlyOnce(read);
        }
        assertThat(PLAIN.withPayload(" 1 ").payload()).contains("1");
        assertThat(PLAIN.withPayload("1").withPayload("null")).isEqualTo(PLAIN);
    }

    @Test
    void instancesOfFrameworksAndScriptsAreRead() {
        String payload = """
                {"@class":"org.springframework.cloud.zookeeper.discovery.ZookeeperInstance","id":"x",\
                "metadata":{"address":"other","dubbo.endpoints":"[{\\"port\\":20880}]"}}""";

        assertThat(read("""
                {"name":"orders","id":"a","address":"10.0.0.7","port":8080,"sslPort":null,"payload":%s,
                 "registrationTimeUTC":1612811116918,"serviceType":"DYNAMIC","later":[{"port":1}],
                 "uriSpec":{"parts":[{"value":"scheme","variable":true}]},"enabled":true}
                """.formatted(payload))).isEqualTo(PLAIN.withPayload(payload));
        assertThat(read("{\"\\u0061ddress\":\"10.0.0.\\u0037\",\"port\":\"8080\",\"sslPort\":-1}"))
                .isEqualTo(PLAIN);
        assertThat(read("{\"id\":\"other\",\"address\":null,\"port\":null,\"sslPort\":443}"))
                .isEqualTo(new ServiceInstance("a", "", 0, 443, true, null));
    }

    @Test
    void otherDataIsNoInstance() {
        assertThat(InstanceJson.read("a", null)).isNull();
        for (String data : List.of(
                "10.0.0.7",
                "[]",
                "{}",
                "{\"host\":\"h\"}",
                "{\"address\":1}",
                "{\"id\":\"a\",\"port\":\"http\"}",
                "{\"id\":\"a\"} x",
                "{\"id\":\"a\",\"payload\":" + "[".repeat(100_000))) {
            assertThat(read(data)).isNull();
        }
        byte[] whole = InstanceJson.write("s", PLAIN.withPayload("[\"\\u0041\\n\",1.5e3,false]"), 1);
        for (int length = 0; length < whole.length; length++) {
            assertThat(InstanceJson.read("a", Arrays.copyOf(whole, length))).isNull();
        }
    }

    @Test
    void payloadMustBeOneJsonValue() {
        for (String json : List.of(
                "",
                "blue",
                "{zone:1}",
                "{'a':1}",
                "{\"a\":1,}",
                "[1,]",
                "[1 2]",
                "1,\"port\":2",
                "01",
                "1.",
                "-",
                "1e",
                "+1",
                "nullx",
                "\"\\x\"",
                "\"\\u12g4\"",
                "\"a\nb\"",
                "\"a",
                "1\0",
                "\"\ud800\"")) {
            assertThatIllegalArgumentException()
                    .as(json)
                    .isThrownBy(() -> PLAIN.withPayload(json))
                    .withMessageStartingWith("The payload ");
        }
    }

    @Test
    void invalidIdsAddressesAndPortsAreRejected() {
        for (String id : List.of("", ".", "..", "a/b", "a\n", "😀")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> ServiceInstance.of(id, "h", 1))
                    .withMessageContaining("name of a znode");
        }
        for (String address : List.of("", " h", "h:80", "[::1]:80", "http://h", "localhost/127.0.0.1")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> ServiceInstance.of("a", address, 1))
                    .withMessageContaining("without a scheme or a port");
        }
        for (int port : new int[] {-1, 0, 65_536}) {
            assertThatIllegalArgumentException().isThrownBy(() -> ServiceInstance.of("a", "h", port));
            assertThatIllegalArgumentException().isThrownBy(() -> PLAIN.withSslPort(port));
        }
    }

    @Test
    void jsonIsLimitedToAMillionBytes() {
        int room = 1_000_000 - InstanceJson.write("s", PLAIN.withPayload("\"\""), 1).length;

        assertThat(InstanceJson.write("s", PLAIN.withPayload('"' + "x".repeat(room) + '"'), 1).length)
                .isEqualTo(1_000_000);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> InstanceJson.write("s", PLAIN.withPayload("\"é" + "x".repeat(room - 1) + '"'), 1))
                .withMessageContaining("1000001 bytes");
    }

    @Test
    void textForLogsLeavesThePayloadOut() {
        assertThat(ServiceInstance.of("a", "::1", 80)
                        .withSslPort(443)
                        .withEnabled(false)
                        .withPayload("1"))
                .hasToString("a at [::1]:80 (TLS: 443) (disabled)");
    }

    private static @Nullable ServiceInstance read(String json) {
        return InstanceJson.read("a", json.getBytes(UTF_8));
    }
}
