package io.quorate.toolkit;

import io.quorate.command.TerminalWriter;
import io.quorate.model.Zxid;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.txn.DigestAt;
import io.quorate.storage.RealDisk;
import io.quorate.storage.directory.OversizedRecord;
import io.quorate.storage.inspection.DataFileReader;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Does what `zkSnapShotToolkit.sh` and `zkSnapshotRecursiveSummaryToolkit.sh` do, with their options and output.
@Command(
        name = "snapshot",
        mixinStandardHelpOptions = true,
        description = {
            "Prints the content of a snapshot, Quorate's or Apache's: each znode with its stat, the sessions, and the last txn.",
            "With --below it prints the number of znodes and bytes below each znode instead, with --largest the znodes"
                    + " with the most data."
        })
public final class SnapshotCommand implements Callable<Integer> {
    private static final int UNUSABLE = 2;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "FILE", description = "A snapshot, such as data/version-2/snapshot.100000001.")
    private Path file = Path.of("");

    @Option(names = "-d", description = "Include the data of the znodes, in Base64.")
    private boolean data;

    @Option(names = "-json", description = "Print the sizes as JSON for ncdu.")
    private boolean json;

    @Option(
            names = "--below",
            paramLabel = "PATH",
            defaultValue = "",
            description = "Print subtree sizes, starting at this znode.")
    private String below = "";

    @Option(
            names = "--depth",
            paramLabel = "N",
            defaultValue = "0",
            description = "With --below: number of levels; 0 for all (default).")
    private int depth;

    @Option(
            names = "--largest",
            paramLabel = "N",
            defaultValue = "0",
            description = "Print only the N znodes with the most data.")
    private int largest;

    @Override
    public Integer call() throws IOException {
        PrintWriter out = TerminalWriter.ifTerminal(spec.commandLine().getOut());
        PrintWriter err = spec.commandLine().getErr();
        if (data && json) {
            err.println("Cannot specify both data dump (-d) and json mode (-json) in same call");
            return UNUSABLE;
        }
        if (!Files.isReadable(file)) {
            err.println("File doesn't exist or not readable: " + file);
            return UNUSABLE;
        }
        TreeBuilder builder = new TreeBuilder();
        Zxid named;
        try {
            named = new DataFileReader(new RealDisk()).read(file, builder);
        } catch (MalformedException e) {
            OversizedRecord oversize =
                    OversizedRecord.inSnapshot(new RealDisk(), file, DataFileReader.MAX_RECORD_BYTES);
            err.println(
                    oversize == null
                            ? file + " is damaged: " + e.getMessage()
                            : oversize.description() + ": " + oversize.remedy() + ".");
            return 1;
        }
        Tree tree = builder.build(named);
        DigestAt digest = builder.recordedDigest();
        if (!below.isEmpty()) {
            if (tree.find(below) == null) {
                err.println("There is no znode " + below + " in " + file + ".");
                return 1;
            }
            SubtreeSizes.of(tree, below).print(depth, out);
        } else if (largest > 0) {
            LargestZnodes.print(tree, largest, out);
        } else if (json) {
            SnapshotJson.print(tree, out);
        } else {
            new SnapshotText(out, data).print(tree, named, digest);
        }
        out.flush();
        return 0;
    }
}
