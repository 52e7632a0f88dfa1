package io.quorate.acceptance.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.InteractiveProcess;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.Programs;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.Coordinator;
import io.quorate.client.CreateMode;
import io.quorate.client.Lease;
import io.quorate.client.LeaseLostException;
import io.quorate.model.Acl;
import io.quorate.test.Zk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.junit.jupiter.api.Test;

/// The code and the claims of `docs/recipes.md`, in both languages.
final class RecipesPageTest extends OnTestbed {
    private static final Path DOCS = Archive.CHECKOUT.resolve("docs");
    private static final Path THIS_FILE = Archive.CHECKOUT.resolve(
            "tests/acceptance/src/test/java/io/quorate/acceptance/examples/RecipesPageTest.java");
    private static final Pattern PART =
            Pattern.compile("(?ms)]\\((\\.\\./examples/[^)]+)\\)|^```\\w+\\n(.*?)^```$|^## ");

    private record Excerpt(Path source, String code) {}

    private interface Contender {
        boolean tryAcquire(String path) throws Exception;
    }

    @Test
    void eachCodeBlockIsAnExcerptOfAFileThatIsRun() throws IOException {
        List<Excerpt> excerpts = excerpts("recipes.md");
        for (Excerpt excerpt : excerpts) {
            assertThat(withoutComments(Files.readString(excerpt.source())))
                    .as("%s", excerpt.source())
                    .contains(excerpt.code());
        }
        for (Library library : Library.values()) {
            assertThat(excerpts)
                    .extracting(Excerpt::source)
                    .contains(library.source("Lock"), library.source("Election"), library.source("Registry"));
        }
        assertThat(excerpts("recipes.zh-CN.md")).isEqualTo(excerpts);
    }

    /// A block belongs to the last example that its section has linked, or else to this file.
    private static List<Excerpt> excerpts(String page) throws IOException {
        var excerpts = new ArrayList<Excerpt>();
        Path source = THIS_FILE;
        for (Matcher part = PART.matcher(Files.readString(DOCS.resolve(page))); part.find(); ) {
            if (part.group(2) != null) {
                excerpts.add(new Excerpt(source, withoutComments(part.group(2))));
            } else {
                source = part.group(1) == null
                        ? THIS_FILE
                        : DOCS.resolve(part.group(1)).normalize();
            }
        }
        return excerpts;
    }

    /// Also without indentation and empty lines. Each page has comments in its own language.
    private static String withoutComments(String code) {
        return code.lines()
                .map(line -> line.replaceFirst("(^|\\s)(//|#).*", "").strip())
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n", "\n", "\n"));
    }

    @Test
    void thePlainClientWritesAndReads() throws InterruptedException {
        String servers = startServer().connectString();
        try (Client client = Client.open(ClientSettings.of(ConnectString.parse(servers)), event -> {})) {
            Client.await(client.create("/greeting", "hello".getBytes(UTF_8), Acl.OPEN, CreateMode.PERSISTENT, 0));
            byte[] greeting = Client.await(client.getData("/greeting", false)).data();
            assertThat(greeting).asString(UTF_8).isEqualTo("hello");
        }
    }

    @Test
    void theClassicTestWorksWithACoordinator() throws Exception {
        Zk zk = startServer();
        Coordinator owner = testbed.closing(Coordinator.connect(zk.connectString()));
        Coordinator rival = testbed.closing(Coordinator.connect(zk.connectString()));
        Lease first = testbed.closing(owner.lock("/lock").acquire());
        first.guard().create("/report", new byte[] {1});
        long session = owner.sessionId();

        zk.cutOffUnnoticed(session);
        zk.expire(session);
        Lease second = testbed.closing(rival.lock("/lock").acquire());
        zk.heal();

        assertThatThrownBy(() -> first.guard().setData("/report", new byte[] {2}))
                .isInstanceOf(LeaseLostException.class);
        assertThat(second.guard().getData("/report")).contains(new byte[] {1});
    }

    /// Tries each pair of locks, and lists those in which the second contender does not wait.
    @Test
    void locksOfDifferentLibrariesMixAsThePageSays() throws Exception {
        String servers = startServer().connectString();
        Coordinator coordinator = testbed.closing(Coordinator.connect(servers));
        var curator = testbed.closing(StockClient.curator(servers));
        var kazoo = testbed.closing(
                InteractiveProcess.with(Programs.inPython("kazoo_contender.py", servers), testbed.directory()));
        Map<String, Contender> contenders = Map.of(
                "lock",
                        path -> coordinator
                                .lock(path)
                                .tryAcquire()
                                .map(testbed::closing)
                                .isPresent(),
                "visibleToKazoo",
                        path -> coordinator
                                .lock(path)
                                .visibleToKazoo()
                                .tryAcquire()
                                .map(testbed::closing)
                                .isPresent(),
                "curator", path -> new InterProcessMutex(curator, path).acquire(0, TimeUnit.SECONDS),
                "kazoo", path -> ask(kazoo, path),
                "kazooWithPattern", path -> ask(kazoo, path + " -lock-"));

        var overlooked = new ArrayList<String>();
        for (var holder : contenders.entrySet()) {
            for (var rival : contenders.entrySet()) {
                String path = "/" + holder.getKey() + "." + rival.getKey();
                assertThat(holder.getValue().tryAcquire(path)).isTrue();
                if (rival.getValue().tryAcquire(path)) {
                    overlooked.add(rival.getKey() + " overlooks " + holder.getKey());
                }
            }
        }

        assertThat(overlooked)
                .containsExactlyInAnyOrder(
                        "kazoo overlooks lock",
                        "kazoo overlooks curator",
                        "curator overlooks kazoo",
                        "curator overlooks kazooWithPattern");
        // Kazoo's election is its lock.
        testbed.closing(coordinator.election("/leader").campaign("java"));
        assertThat(ask(kazoo, "/leader")).isTrue();
    }

    /// With long sessions, no client gives up because the machine is busy.
    private Zk startServer() {
        return testbed.closing(Zk.builder()
                .set("minSessionTimeout", 60_000)
                .set("maxSessionTimeout", 60_000)
                .start());
    }

    private static boolean ask(InteractiveProcess kazoo, String line) {
        kazoo.send(line);
        return Boolean.parseBoolean(kazoo.next().orElseThrow());
    }
}
