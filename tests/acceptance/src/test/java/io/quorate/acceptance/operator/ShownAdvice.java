package io.quorate.acceptance.operator;

import io.quorate.simulation.operator.Site;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the advice in a server's conditions, as an operator would.
final class ShownAdvice {
    private static final Pattern REJOIN =
            Pattern.compile("To keep the data that is served, run quorate rejoin ([\\d ]+)\\.");
    private static final Pattern SIDE = Pattern.compile("To keep the data of ([\\d, ]+), run quorate rejoin ");
    private static final Pattern SURVIVOR =
            Pattern.compile("stop server (\\d+), run quorate recover \\S+ --keep-members");

    private ShownAdvice() {}

    /// @param conditions the reply to `cond`
    static Site.@Nullable Advice in(String conditions) {
        // The operator starts all voters before asking, so none is lost for good.
        if (conditions.contains("Start the missing voters")) {
            return null;
        }
        List<List<Integer>> sides = servers(SIDE, conditions).distinct().toList();
        if (!sides.isEmpty()) {
            return new Site.Advice.KeepOneSide(sides);
        }
        return Stream.<Site.Advice>concat(
                        servers(REJOIN, conditions).map(Site.Advice.Rejoin::new),
                        servers(SURVIVOR, conditions).map(Site.Advice.Recover::new))
                .findFirst()
                .orElse(null);
    }

    private static Stream<List<Integer>> servers(Pattern sentence, String conditions) {
        return sentence.matcher(conditions)
                .results()
                .map(match -> Stream.of(match.group(1).split(",? ", -1))
                        .map(Integer::valueOf)
                        .toList());
    }
}
