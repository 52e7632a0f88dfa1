package io.quorate.toolkit;

import io.quorate.admin.Fields;
import io.quorate.command.Ranking;
import io.quorate.command.Subcommand;
import io.quorate.command.TerminalWriter;
import io.quorate.model.Zxid;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.txn.DigestAt;
import io.quorate.shell.format.JsonLine;
import io.quorate.storage.RealDisk;
import io.quorate.storage.directory.OversizedRecord;
import io.quorate.storage.inspection.Inspection;
import io.quorate.storage.log.LogReader;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeBuilder;
import io.quorate.tree.Znode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Does what `zkSnapShotToolkit.sh` and `zkSnapshotRecursiveSummaryToolkit.sh` do, with their options and output.
@Command(
        name = "snapshot",
        preprocessor = ZooKeeperSyntax.OneFile.class,
        description = {
            "Prints the content of a snapshot, Quorate's or Apache's: each znode with its stat, the sessions, and the last txn.",
            "With --below it prints the number of znodes and bytes below each znode instead, with --largest the znodes"
                    + " with the most data."
        })
public final class SnapshotCommand extends Subcommand {
    @Parameters(paramLabel = "FILE", description = "A snapshot, such as data/version-2/snapshot.100000001.")
    private Path file = Path.of("");

    @Option(names = "-d", description = "Include the data of the znodes, in Base64.")
    private boolean data;

    @Option(names = "-json", description = "Print the sizes as JSON for ncdu.")
    private boolean json;

    @Option(names = "--json", description = "Print each znode as a JSON object on one line.")
    private boolean jsonLines;

    @Option(names = "--below", paramLabel = "PATH", description = "Print subtree sizes, starting at this znode.")
    private String below = "";

    @Option(names = "--depth", paramLabel = "N", description = "With --below: number of levels; 0 for all (default).")
    private int depth;

    @Option(names = "--largest", paramLabel = "N", description = "Print only the N znodes with the most data.")
    private int largest;

    @Override
    protected int run() throws IOException {
        PrintWriter out = TerminalWriter.ifTerminal(out());
        if (data && json) {
            return fail(INVALID, "Cannot specify both data dump (-d) and json mode (-json) in same call");
        }
        if (!Files.isReadable(file)) {
            return fail(INVALID, "File doesn't exist or not readable: " + file);
        }
        TreeBuilder builder = new TreeBuilder();
        Zxid named;
        try {
            named = Inspection.local().read(file, builder);
        } catch (MalformedException e) {
            OversizedRecord oversize =
                    OversizedRecord.inSnapshot(new RealDisk(), file, LogReader.TOOL_MAX_RECORD_BYTES);
            return fail(1, oversize == null ? file + " is damaged: " + e.getMessage() : oversize.description() + ".");
        }
        Tree tree = builder.build(named);
        DigestAt digest = builder.recordedDigest();
        if (!below.isEmpty()) {
            if (tree.find(below) == null) {
                return fail(1, "There is no znode " + below + " in " + file + ".");
            }
            if (jsonLines) {
                printJson(SubtreeSizes.of(tree, below), depth == 0 ? Integer.MAX_VALUE : depth);
            } else {
                SubtreeSizes.of(tree, below).print(depth, out);
            }
        } else if (largest > 0) {
            printLargest(tree, out);
        } else if (jsonLines) {
            tree.znodes().forEachRemaining(image -> printJson(image.path().isEmpty() ? "/" : image.path(), tree));
        } else if (json) {
            SnapshotJson.print(tree, out);
        } else {
            new SnapshotText(out, data).print(tree, named, digest);
        }
        return 0;
    }

    private void printJson(String path, Tree tree) {
        Znode znode = Objects.requireNonNull(tree.find(path));
        Fields fields = JsonLine.znode(path, znode.stat());
        sayJson(data ? fields.with(JsonLine.data(znode.data())) : fields);
    }

    private void printJson(SubtreeSizes sizes, int levels) {
        sayJson(new Fields()
                .with("path", sizes.path())
                .with("znodes", sizes.znodes())
                .with("bytes", sizes.bytes()));
        sizes.children().stream()
                .filter(child -> levels > 0 && child.znodes() > 0)
                .forEach(child -> printJson(child, levels - 1));
    }

    private void printLargest(Tree tree, PrintWriter out) {
        record Size(int bytes, String path) {}
        var ranking =
                new Ranking<>(Comparator.comparingInt(Size::bytes).reversed().thenComparing(Size::path), largest);
        tree.znodes().forEachRemaining(znode -> {
            byte[] content = znode.data();
            ranking.add(
                    new Size(content == null ? 0 : content.length, znode.path().isEmpty() ? "/" : znode.path()));
        });
        ranking.sorted()
                .forEach(size -> out.println(
                        jsonLines
                                ? JsonLine.of(
                                        new Fields().with("path", size.path()).with("bytes", size.bytes()))
                                : "%10d  %s".formatted(size.bytes(), size.path())));
    }
}
