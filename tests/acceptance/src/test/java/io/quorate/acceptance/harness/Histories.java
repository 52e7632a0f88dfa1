package io.quorate.acceptance.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Tells histories apart by their top-level znodes, and ends the wait of a server that has another one.
public final class Histories {
    private Histories() {}

    /// The children of the root, without `zookeeper`.
    public static Set<String> topOf(Member member) throws Exception {
        try (StockClient client = StockClient.connect(member)) {
            client.zk().sync("/");
            Set<String> names = new TreeSet<>(client.zk().getChildren("/", false));
            names.remove("zookeeper");
            return names;
        }
    }

    /// Blocks until each server serves, and asserts its top-level znodes.
    public static void assertServe(List<Member> members, String... top) throws Exception {
        for (Member member : members) {
            var _ = member.awaitServing();
            assertThat(topOf(member)).as("the znodes of %s", member).containsExactlyInAnyOrder(top);
        }
    }

    /// Blocks until the server's conditions contain the advice, and asserts that it does not serve.
    public static void awaitWaiting(Member member, String... advice) {
        Eventually.passes(
                member + " says why it waits",
                () -> assertThat(member.ask("cond")).contains(advice));
        assertThat(member.mode()).as("the mode of %s", member).isEmpty();
    }

    /// Runs `quorate rejoin` on the machine of a waiting server, and returns when that server serves.
    public static void rejoin(Member member) {
        String _ = Archive.script("quorate", "rejoin", member.id(), "--config", member.config(), "--yes")
                .in(member.directory())
                .run()
                .succeeded();
    }

    /// Asserts that a file which the server has set aside contains the znode.
    public static void assertKeeps(Member member, String path) throws IOException {
        try (Stream<Path> files = Files.walk(member.directory())) {
            assertThat(files.filter(file -> file.getFileName().toString().matches("(replaced|previous)-.*")))
                    .as("the kept files of %s", member)
                    .anyMatch(file -> new String(DataFiles.content(file), ISO_8859_1).contains(path));
        }
    }
}
