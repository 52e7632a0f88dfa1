package io.quorate.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmark.survey.Finding;
import io.quorate.benchmark.survey.Finding.Cost;
import io.quorate.benchmark.survey.Finding.Costs;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SurveyPageTest {
    private static Costs micros(double quorate, double zooKeeper) {
        return new Costs(new Cost(quorate * 1000, 0), new Cost(zooKeeper * 1000, 0));
    }

    @Test
    void theWorstRatioComesFirstAndFastGrowthIsFlagged() {
        var page = new SurveyPage(
                new RunConditions("any", 2, "a CPU", 0, "any", "ext4", List.of(), "--seed 7", Map.of()),
                List.of(
                        new Finding.Measured("linear", "5 bytes", micros(1, 2), micros(11, 22)),
                        new Finding.Failed("broken", "no reply"),
                        new Finding.Measured("quadratic", "5 bytes", micros(1, 10), micros(90, 30))));

        assertThat(page.markdown()).contains("--seed 7").endsWith("""
                | quadratic | 5 bytes | 1.0 | 10.0 | 0.10 | 90.0 | 30.0 | 3.00 | 90.0 / 3.0 | SUPERLINEAR |
                | linear | 5 bytes | 1.0 | 2.0 | 0.50 | 11.0 | 22.0 | 0.50 | 11.0 / 11.0 |  |

                FAILED: broken: no reply
                """);
    }
}
