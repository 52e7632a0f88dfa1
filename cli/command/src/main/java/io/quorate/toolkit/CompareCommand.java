package io.quorate.toolkit;

import io.quorate.command.Subcommand;
import io.quorate.command.TerminalWriter;
import io.quorate.protocol.MalformedException;
import io.quorate.storage.inspection.Inspection;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// Does what `zkSnapshotComparer.sh` does, with its options and output.
@Command(
        name = "compare",
        preprocessor = ZooKeeperSyntax.class,
        description = {
            "Prints where two snapshots, Quorate's or Apache's, differ in size.",
            "Level by level, it lists the znodes that only one has, and those with larger subtrees in one of them.",
            "To compare data, use diff in the shell."
        })
public final class CompareCommand extends Subcommand {
    @Option(
            names = {"-l", "--left"},
            required = true,
            paramLabel = "FILE",
            description = "The first snapshot, usually the older one.")
    private Path left = Path.of("");

    @Option(
            names = {"-r", "--right"},
            required = true,
            paramLabel = "FILE",
            description = "The second snapshot.")
    private Path right = Path.of("");

    @Option(
            names = {"-b", "--bytes"},
            required = true,
            paramLabel = "N",
            description = "Print a znode if its subtree differs by more than N bytes of data,")
    private int bytes;

    @Option(
            names = {"-n", "--nodes"},
            required = true,
            paramLabel = "N",
            description = "or by more than N znodes.")
    private int znodes;

    @Option(
            names = {"-d", "--debug"},
            description = "Also print znodes that differ by less.")
    private boolean all;

    @Option(
            names = {"-i", "--interactive"},
            description = "Ask before each level what to print.")
    private boolean interactive;

    @Option(names = "--json", description = "Print each difference as a JSON object on one line.")
    private boolean json;

    @Override
    protected int run() throws IOException {
        if (json && (interactive || all)) {
            return fail(INVALID, "--json cannot be combined with --interactive or --debug.");
        }
        PrintWriter out = json ? new PrintWriter(Writer.nullWriter()) : TerminalWriter.ifTerminal(out());
        ZnodeLevels older = read(left, out);
        ZnodeLevels newer = read(right, out);
        out.println(older.summary());
        out.println(newer.summary());
        if (interactive) {
            browse(older, newer, out);
        } else {
            printLimits(out);
            for (int depth = 0; depth < depths(older, newer); depth++) {
                print(older, newer, depth, out);
            }
        }
        out.println("All layers compared.");
        return 0;
    }

    private ZnodeLevels read(Path file, PrintWriter out) throws IOException {
        if (!Files.isReadable(file)) {
            throw new ParameterException(commandLine(), "Cannot read the file " + file + ".");
        }
        long start = System.nanoTime();
        TreeBuilder builder = new TreeBuilder();
        Tree tree;
        try {
            tree = builder.build(Inspection.local().read(file, builder));
        } catch (MalformedException e) {
            throw new ParameterException(commandLine(), file + " is damaged: " + e.getMessage(), e);
        }
        long read = System.nanoTime();
        out.println("Deserialized snapshot in %s in %f seconds".formatted(file.getFileName(), (read - start) / 1e9));
        ZnodeLevels layers = ZnodeLevels.of(SubtreeSizes.of(tree, "/"));
        out.println("Processed data tree in %f seconds".formatted((System.nanoTime() - read) / 1e9));
        return layers;
    }

    private static int depths(ZnodeLevels older, ZnodeLevels newer) {
        return Math.max(older.all().size(), newer.all().size());
    }

    private void printLimits(PrintWriter out) {
        out.println(
                "Printing analysis for nodes difference larger than %d bytes or node count difference larger than %d."
                        .formatted(bytes, znodes));
    }

    private void print(ZnodeLevels older, ZnodeLevels newer, int depth, PrintWriter out) {
        out.println("Analysis for depth " + depth);
        new SizeDifferences(json ? out() : out, bytes, znodes, all || interactive, json)
                .print(older.at(depth), newer.at(depth));
    }

    /// Ends after the last level, or at the end of the input.
    private void browse(ZnodeLevels older, ZnodeLevels newer, PrintWriter out) {
        int levels = depths(older, newer);
        int depth = 0;
        while (depth < levels) {
            out.println(
                    "Level %d of 0 to %d. Enter: show it. A number: show that level. /a/path: show what is below it."
                            .formatted(depth, levels - 1));
            String answer = ask("");
            if (answer == null) {
                return;
            }
            if (answer.startsWith("/")) {
                printBelow(older, newer, answer, out);
            } else if (answer.isBlank()) {
                print(older, newer, depth++, out);
            } else if (answer.strip().matches("\\d{1,9}") && Integer.parseInt(answer.strip()) < levels) {
                depth = Integer.parseInt(answer.strip());
                print(older, newer, depth, out);
            } else {
                out.println("That is neither a level from 0 to " + (levels - 1) + " nor a path that begins with /.");
            }
            out.println();
        }
    }

    private void printBelow(ZnodeLevels older, ZnodeLevels newer, String path, PrintWriter out) {
        if (!older.has(path) && !newer.has(path)) {
            out.println("Neither snapshot has a znode " + path + ".");
            return;
        }
        new SizeDifferences(out, bytes, znodes, true, false).print(older.below(path), newer.below(path));
    }
}
