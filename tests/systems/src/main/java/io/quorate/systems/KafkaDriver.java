package io.quorate.systems;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;

/// Two brokers. A write sends a record and changes a setting of the topic, which is stored in a znode.
final class KafkaDriver extends Driver {
    private static final String TOPIC = "numbers";

    private final Map<String, Object> settings = Map.of("bootstrap.servers", address(0) + "," + address(1));
    private final Admin admin = Admin.create(settings);
    private final KafkaProducer<Integer, Integer> producer =
            new KafkaProducer<>(settings, new IntegerSerializer(), new IntegerSerializer());
    private final Set<String> topics = new HashSet<>();

    KafkaDriver() throws Exception {
        Path generated = Path.of("kafka.properties");
        String zookeeper =
                Files.exists(generated) ? Files.readString(generated) : "zookeeper.connect=" + ZOOKEEPER + "/kafka";
        for (int id = 0; id < 2; id++) {
            String file = Texts.write("broker-" + id + ".properties", """
                    broker.id=%d
                    listeners=PLAINTEXT://%s
                    log.dirs=broker-%1$d
                    auto.create.topics.enable=false
                    """.formatted(id, address(id)) + zookeeper);
            daemons.start("broker-" + id, Daemons.java("kafka.Kafka", file));
        }
        retry(() -> require(admin.describeCluster().nodes().get().size() == 2, "a broker is missing"));
        administer(TOPIC);
    }

    @Override
    void write(int number) throws Exception {
        producer.send(new ProducerRecord<>(TOPIC, number)).get();
        var change = new AlterConfigOp(
                new ConfigEntry("retention.ms", "" + (86_400_000 + number)), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC), List.of(change)))
                .all()
                .get();
    }

    @Override
    void administer(String name) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, 1, (short) 2))).all().get();
        producer.send(new ProducerRecord<>(name, -1)).get();
        topics.add(name);
    }

    @Override
    Set<Integer> readBack() throws Exception {
        require(admin.listTopics().names().get().containsAll(topics), "a topic is lost");
        var partition = new TopicPartition(TOPIC, 0);
        Set<Integer> found = new HashSet<>();
        try (var consumer = new KafkaConsumer<>(settings, new IntegerDeserializer(), new IntegerDeserializer())) {
            consumer.assign(List.of(partition));
            long end = consumer.position(partition);
            consumer.seek(partition, 0);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> found.add(record.value()));
            }
        }
        return found;
    }
}
