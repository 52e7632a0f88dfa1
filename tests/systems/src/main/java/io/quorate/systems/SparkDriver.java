package io.quorate.systems;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;

/// Two standalone masters and a worker. A write runs a job, and finds the application at the active master.
final class SparkDriver extends Driver {
    private final String results =
            Files.createDirectories(Texts.HERE.resolve("results")).toString();
    private final JavaSparkContext spark;

    SparkDriver() throws Exception {
        Texts.write("conf/spark-defaults.conf", """
                spark.deploy.recoveryMode=ZOOKEEPER
                spark.deploy.zookeeper.url=%s
                spark.master.rest.enabled=false
                """.formatted(ZOOKEEPER));
        // A worker expects this directory in SPARK_HOME.
        Files.createDirectories(Path.of("jars"));
        String masters = "spark://" + address(0) + "," + address(1);
        start(0, "master.Master");
        start(1, "master.Master");
        retry(SparkDriver::activeMaster);
        start(2, "worker.Worker", "--cores", "1", masters);
        spark = new JavaSparkContext(
                masters,
                "numbers",
                new SparkConf()
                        .set("spark.driver.host", "127.0.0.1")
                        .set("spark.ui.enabled", "false")
                        .set("spark.executor.extraClassPath", System.getProperty("java.class.path"))
                        .set(
                                "spark.executor.extraJavaOptions",
                                String.join(" ", Daemons.JVM_OPTIONS).replaceAll("-Xmx\\S+", "")));
    }

    private void start(int index, String main, String... arguments) {
        ProcessBuilder command = Daemons.java(
                "org.apache.spark.deploy." + main, "--port", "" + port(index), "--webui-port", "" + port(3 + index));
        command.command().addAll(List.of(arguments));
        command.environment()
                .putAll(Map.of(
                        "SPARK_HOME",
                        Texts.HERE.toString(),
                        "SPARK_SCALA_VERSION",
                        "2.13",
                        "SPARK_LOCAL_IP",
                        "127.0.0.1"));
        daemons.start(main + "-" + index, command);
    }

    private static String activeMaster() throws IOException {
        var failure = new IOException("no master is active");
        for (int index = 0; index < 2; index++) {
            try {
                String status = Texts.get("http://" + address(3 + index) + "/json/");
                if (status.contains("\"status\" : \"ALIVE\"")) {
                    return status;
                }
            } catch (IOException e) {
                failure.addSuppressed(e);
            }
        }
        throw failure;
    }

    @Override
    void write(int number) throws Exception {
        require(activeMaster().contains(spark.sc().applicationId()), "the master has lost the application");
        String directory = results;
        spark.parallelize(List.of(number), 1).foreach(each -> Files.writeString(Path.of(directory, "" + each), ""));
    }

    @Override
    void administer(String name) throws Exception {
        require(spark.sc().requestExecutors(1), "the master has refused an executor");
    }

    @Override
    Set<Integer> readBack() {
        return Stream.of(new File(results).list()).map(Integer::valueOf).collect(Collectors.toSet());
    }
}
