package io.quorate.acceptance.operator;

import io.quorate.simulation.operator.Site;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the advice in a server's conditions, as an operator would.
final class ShownAdvice {
    private static final Pattern FORKED =
            Pattern.compile("stop the waiting servers \\(([\\d, ]+)\\), move their version-2 aside");
    private static final Pattern HISTORIES = Pattern.compile("Servers ([\\d, ]+) have writes of different histories");
    private static final Pattern SURVIVOR =
            Pattern.compile("stop server (\\d+), run quorate recover \\S+ --keep-members");

    private ShownAdvice() {}

    /// @param conditions the reply to `cond`
    static Site.@Nullable Advice in(String conditions) {
        // The operator starts all voters before asking, so none is lost for good.
        if (conditions.contains("Start the missing voters")) {
            return null;
        }
        return servers(FORKED, conditions)
                .<Site.Advice>map(Site.Advice.GiveUpOneSide::new)
                .or(() -> servers(HISTORIES, conditions).map(Site.Advice.Recover::new))
                .or(() -> servers(SURVIVOR, conditions).map(Site.Advice.Recover::new))
                .orElse(null);
    }

    private static Optional<List<Integer>> servers(Pattern sentence, String conditions) {
        return sentence.matcher(conditions)
                .results()
                .findFirst()
                .map(match -> Stream.of(match.group(1).split(", ", -1))
                        .map(Integer::valueOf)
                        .toList());
    }
}
