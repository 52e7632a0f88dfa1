package io.quorate.runtime.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.reference.ReferencePage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.recursive.comparison.RecursiveComparator;
import org.assertj.core.api.recursive.comparison.RecursiveComparisonConfiguration;
import org.junit.jupiter.api.Test;

/// `docs/keys.md` has every key that the server knows, with its real default.
final class KeyReferenceTest {
    /// Enables the features whose keys are otherwise not read. The files need not exist.
    private static final String BASE = """
            dataDir=/data
            initLimit=10
            syncLimit=5
            server.1=h:1:2
            server.2=h:3:4
            server.3=h:5:6
            clientPort=2181
            secureClientPort=2281
            ssl.keyStore.location=/keys.pem
            sslQuorum=true
            ssl.quorum.keyStore.location=/keys.pem
            admin.portUnification=true
            metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
            metricsProvider.httpsPort=7001
            metricsProvider.ssl.keyStore.location=/keys.pem
            metricsProvider.ssl.trustStore.location=/keys.pem
            metricsProvider.ssl.need.client.auth=false
            pathStats.enabled=true
            jvm.pause.monitor=true
            audit.enable=true
            localSessionsEnabled=true
            extendedTypesEnabled=true
            connection_throttle_tokens=10
            connection_throttle_weight_enabled=true
            """;

    /// These keys are read only if the JVM has a JAAS configuration, so their defaults are not checked.
    private static final Pattern NEEDS_JAAS = Pattern.compile(
            "sasl\\..*|kerberos\\..*|kinit|fips-mode|security\\..*|allowSasl.*|quorum\\.auth\\.\\w+\\..*");

    private static final RecursiveComparator COMPARATOR =
            new RecursiveComparator(RecursiveComparisonConfiguration.builder()
                    .withIgnoredFields("warnings")
                    .build());

    @Test
    void pageHasEveryKey() throws IOException {
        Set<String> implemented = new HashSet<>(KnownKeys.with(KnownKeys.Trait.IMPLEMENTED));
        KnownKeys.IMPLEMENTED_PREFIXES.forEach(prefix -> implemented.add(prefix + "NAME"));
        implemented.removeIf(key -> key.matches(".*Store\\.(type|password|passwordPath)"));
        implemented.addAll(List.of("STORE.type", "STORE.password", "STORE.passwordPath"));
        implemented.addAll(List.of("server.N", "group.N", "weight.N"));

        ReferencePage page = new ReferencePage("keys.md");
        page.updateTables("key", withoutCells(implemented));
        page.updateTables("ignored key", withoutCells(KnownKeys.with(KnownKeys.Trait.WITHOUT_EFFECT)));
        page.updateLastParagraph(KnownKeys.with(KnownKeys.Trait.NOT_YET_SUPPORTED));
        page.verify();
    }

    @Test
    void pageMarksTheKeysThatNeedNoRestart() throws IOException {
        for (List<String> row : new ReferencePage("keys.md").rows("key")) {
            for (String key : ReferencePage.names(row.getFirst())) {
                assertThat(row.getLast().contains("↻"))
                        .as(key)
                        .isEqualTo(KnownKeys.is(KnownKeys.Trait.RELOADABLE, key));
                assertThat(row.getLast().contains("↻ auto"))
                        .as(key)
                        .isEqualTo(KnownKeys.is(KnownKeys.Trait.WATCHED, key));
            }
        }
    }

    /// Checks each default that is a value in backticks: setting the key to it must equal omitting the key.
    @Test
    void documentedDefaultsAreTheRealOnes() throws IOException {
        List<String> wrong = new ArrayList<>();
        for (List<String> row : new ReferencePage("keys.md").rows("key")) {
            if (!row.get(1).matches("`[^`]+`(, `[^`]+`)*")) {
                continue;
            }
            List<String> values = ReferencePage.names(row.get(1));
            List<String> keys = ReferencePage.names(row.getFirst());
            for (String key : keys) {
                String value = values.get(values.size() == 1 ? 0 : keys.indexOf(key));
                if (NEEDS_JAAS.matcher(key).matches()) {
                    continue;
                }
                if (!equalsOmitting(key, value)) {
                    wrong.add(key + "=" + value + " is not the default");
                } else if (Stream.of("700", "true", "false", "yes", "no", "1", "TLSv1.2")
                        .allMatch(other -> equalsOmitting(key, other))) {
                    wrong.add(key + " has no effect: enable its feature in BASE");
                }
            }
        }
        assertThat(wrong).as("wrong defaults in docs/keys.md").isEmpty();
    }

    private static boolean equalsOmitting(String key, String value) {
        try {
            Map<String, String> entries = new HashMap<>(ConfigText.parse(BASE).entries());
            entries.remove(key);
            ServerConfig omitted = read(entries);
            entries.put(key, value);
            return COMPARATOR.compare(omitted, read(entries)) == 0;
        } catch (InvalidConfigException e) {
            return false;
        }
    }

    private static ServerConfig read(Map<String, String> entries) throws InvalidConfigException {
        return ConfigReader.of(new ServerId(1), entries, new Properties());
    }

    private static Map<String, List<String>> withoutCells(Collection<String> keys) {
        return keys.stream().collect(Collectors.toMap(key -> key, _ -> List.of()));
    }
}
