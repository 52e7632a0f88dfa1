package io.quorate.acceptance.systems;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.harness.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The systems for which there is a driver.
enum RealSystem {
    KAFKA("Kafka", "/kafka/controller"),
    HBASE("HBase", "/hbase/master"),
    SOLR("Solr", "/overseer_elect/leader"),
    SPARK("Spark", "/spark/leader_election"),
    PULSAR("Pulsar", "/loadbalance/leader"),
    DUBBO("Dubbo", "/services/provider"),
    HADOOP("Hadoop", "/hadoop-ha/ns/ActiveStandbyElectorLock");

    /// Where `./check long` installs it.
    static final Path SOLR_SCRIPT = Path.of("/opt/conda-solr/libexec/apache-solr/bin/solr");

    private static final Map<RealSystem, String> CLASS_PATHS = new EnumMap<>(RealSystem.class);

    final String title;

    /// The ephemeral znode of the system's own leader, or the parent of the candidates' znodes. Dubbo has no leader, so
    /// its provider stands in.
    final String election;

    RealSystem(String title, String election) {
        this.title = title;
        this.election = election;
    }

    /// A JVM with the system's jars, its driver and the working directory on the class path.
    Command java(List<String> arguments) throws IOException {
        Optional<Path> home = Archive.installedJava(17);
        assumeTrue(home.isPresent(), "No Java 17");
        assumeTrue(this != SOLR || Files.exists(SOLR_SCRIPT), "No Solr");
        var words =
                new ArrayList<>(List.of(home.get() + "/bin/java", "-Xmx512m", "-XX:+UseSerialGC", "-XX:-UsePerfData"));
        words.addAll(Flavor.BRIEF_JVM_FLAGS);
        // As the systems' scripts do.
        for (String name : List.of(
                "java.lang",
                "java.lang.invoke",
                "java.io",
                "java.nio",
                "java.util",
                "java.util.zip",
                "sun.net",
                "sun.nio.ch",
                "jdk.internal.misc")) {
            words.add("--add-opens=java.base/" + name + "=ALL-UNNAMED");
        }
        words.addAll(arguments);
        return Command.of(words).with("JAVA_HOME", home.get().toString()).with("CLASSPATH", ".:" + classPath());
    }

    /// The first call builds the driver, and fetches the system's jars.
    String classPath() throws IOException {
        String classPath = CLASS_PATHS.get(this);
        if (classPath == null) {
            String maven =
                    "root=$1; . \"$root/dist/build.sh\"; maven -q -f tests/systems/pom.xml -Dsystem=$2 -P$2 compile";
            String _ = Command.of("bash", "-c", maven, "bash", Archive.CHECKOUT.toString(), title)
                    .onTestJdk()
                    .in(Archive.TARGET)
                    .run()
                    .succeeded();
            Path target = Archive.CHECKOUT.resolve("tests/systems/target").resolve(title);
            classPath = target.resolve("classes") + ":" + Files.readString(target.resolve("classpath"));
            CLASS_PATHS.put(this, classPath);
        }
        return classPath;
    }
}
