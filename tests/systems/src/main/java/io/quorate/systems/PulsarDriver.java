package io.quorate.systems;

import java.util.HashSet;
import java.util.Set;
import org.apache.pulsar.client.admin.PulsarAdmin;
import org.apache.pulsar.client.api.MessageId;
import org.apache.pulsar.client.api.Producer;
import org.apache.pulsar.client.api.PulsarClient;
import org.apache.pulsar.client.api.Reader;
import org.apache.pulsar.client.api.Schema;

/// A broker and a bookie in one process. A write sends a message. Every second one begins a ledger, which is a znode.
final class PulsarDriver extends Driver {
    private static final String TOPIC = "numbers";

    private final PulsarAdmin admin;
    private final PulsarClient client;
    private final Producer<Integer> producer;

    PulsarDriver() throws Exception {
        String file = Texts.write("standalone.conf", """
                clusterName=standalone
                bindAddress=127.0.0.1
                advertisedAddress=127.0.0.1
                listeningInterface=lo
                allowLoopback=true
                brokerServicePort=%d
                webServicePort=%d
                managedLedgerDefaultEnsembleSize=1
                managedLedgerDefaultWriteQuorum=1
                managedLedgerDefaultAckQuorum=1
                managedLedgerMaxEntriesPerLedger=2
                managedLedgerMinLedgerRolloverTimeMinutes=0
                """.formatted(port(0), port(1)));
        daemons.start(
                "pulsar",
                Daemons.java(
                        "org.apache.pulsar.PulsarStandaloneStarter",
                        "--config",
                        file,
                        "--metadata-url",
                        "zk:" + ZOOKEEPER,
                        "--bookkeeper-port",
                        "" + port(2),
                        "--no-functions-worker",
                        "--no-stream-storage"));
        admin = PulsarAdmin.builder().serviceHttpUrl("http://" + address(1)).build();
        // The subscription keeps the messages.
        retry(() -> admin.topics().createSubscription(TOPIC, "keep", MessageId.earliest));
        client = PulsarClient.builder().serviceUrl("pulsar://" + address(0)).build();
        producer = client.newProducer(Schema.INT32).topic(TOPIC).create();
    }

    @Override
    void write(int number) throws Exception {
        producer.send(number);
    }

    @Override
    void administer(String name) throws Exception {
        admin.namespaces().createNamespace("public/" + name);
        admin.topics().createNonPartitionedTopic("public/" + name + "/topic");
    }

    @Override
    Set<Integer> readBack() throws Exception {
        Set<Integer> found = new HashSet<>();
        try (Reader<Integer> reader = client.newReader(Schema.INT32)
                .topic(TOPIC)
                .startMessageId(MessageId.earliest)
                .create()) {
            while (reader.hasMessageAvailable()) {
                found.add(reader.readNext().getValue());
            }
        }
        return found;
    }
}
