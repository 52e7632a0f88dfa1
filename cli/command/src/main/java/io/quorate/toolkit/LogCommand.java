package io.quorate.toolkit;

import io.quorate.command.CommandException;
import io.quorate.command.Subcommand;
import io.quorate.command.TerminalWriter;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.storage.RealDisk;
import io.quorate.storage.directory.OversizedRecord;
import io.quorate.storage.log.LogCopy;
import io.quorate.storage.log.LogReader;
import io.quorate.storage.log.LogRecords;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Does what `zkTxnLogToolkit.sh` does, with its options and output.
@Command(
        name = "log",
        preprocessor = ZooKeeperSyntax.class,
        description = {
            "Prints the txns of a log file, Quorate's or Apache's, one per line.",
            "It can also copy a log file: with corrected checksums (--recover), or up to a txn (--chop)."
        })
public final class LogCommand extends Subcommand {
    @Parameters(paramLabel = "FILE", description = "A log file, such as data/version-2/log.100000001.")
    private Path file = Path.of("");

    @Option(
            names = {"-d", "--dump"},
            description = "Print the txns (default).")
    @SuppressWarnings("UnusedVariable") // it names the default
    private boolean dump;

    @Option(
            names = {"-r", "--recover"},
            description = "Write FILE.fixed with corrected checksums. Asks before each correction.")
    private boolean recover;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask.")
    private boolean yes;

    @Option(
            names = {"-v", "--verbose"},
            description = "With --recover: print all txns, not only the damaged ones.")
    private boolean verbose;

    @Option(
            names = {"-c", "--chop"},
            description = "Write FILE.choppedZXID, which ends with the txn given by --zxid.")
    private boolean chop;

    @Option(
            names = {"-z", "--zxid"},
            paramLabel = "ZXID",
            description = "The last txn to keep: decimal, or hexadecimal with 0x.")
    private @Nullable String zxid;

    @Mixin
    private TxnFilter filter = new TxnFilter();

    @Option(names = "--json", description = "Print each txn as a JSON object on one line.")
    private boolean json;

    @Override
    protected int run() throws IOException {
        if ((chop || recover) && !filter.isEmpty()) {
            return fail(INVALID, "--recover and --chop copy all txns: omit --below, --session, --from and --to.");
        }
        if (!Files.isReadable(file)) {
            return fail(INVALID, "File doesn't exist or not readable: " + file);
        }
        LogRecords records;
        try {
            records = LogRecords.open(file);
        } catch (MalformedException ignored) {
            return fail(INVALID, "Invalid magic number for " + file.getFileName());
        }
        try (records) {
            if (json) {
                return chop || recover
                        ? fail(INVALID, "--json only prints txns: omit --recover and --chop.")
                        : dumpJson(records);
            }
            // As in ZooKeeper, --dump does not override the other modes.
            return chop ? chop(records) : recover ? recover(records) : dump(records);
        } catch (MalformedException ignored) {
            OversizedRecord oversize = OversizedRecord.inLog(new RealDisk(), file, LogReader.TOOL_MAX_RECORD_BYTES);
            return fail(1, oversize == null ? "Last transaction was partial." : oversize.description() + ".");
        } catch (IllegalArgumentException e) {
            return fail(INVALID, String.valueOf(e.getMessage()));
        }
    }

    @Override
    protected PrintWriter out() {
        return TerminalWriter.ifTerminal(super.out());
    }

    private void announce(LogRecords records) {
        say("ZooKeeper Transactional Log File with dbid " + records.dbid() + " txnlog format version "
                + records.version());
    }

    private int dump(LogRecords records) throws IOException {
        Predicate<LoggedTxn> wanted = filter.wanted();
        announce(records);
        int count = 0;
        for (LogRecords.Entry entry = records.next(); entry != null; entry = records.next()) {
            if (!isWanted(entry, wanted)) {
                continue;
            }
            if (!entry.hasValidChecksum()) {
                say("CRC ERROR - " + line(entry));
            }
            say(line(entry));
            count++;
        }
        say("EOF reached after " + count + (filter.isEmpty() ? " txns." : " txns that were wanted."));
        return 0;
    }

    private int dumpJson(LogRecords records) throws IOException {
        Predicate<LoggedTxn> wanted = filter.wanted();
        for (LogRecords.Entry entry = records.next(); entry != null; entry = records.next()) {
            if (isWanted(entry, wanted)) {
                sayJson(TxnJson.of(entry));
            }
        }
        return 0;
    }

    /// A txn that cannot be decoded passes every filter.
    private static boolean isWanted(LogRecords.Entry entry, Predicate<LoggedTxn> wanted) {
        try {
            return wanted.test(TxnCodec.decode(entry.txn()));
        } catch (MalformedException ignored) {
            return true;
        }
    }

    private int recover(LogRecords records) throws IOException {
        Path target = file.resolveSibling(file.getFileName() + ".fixed");
        if (Files.exists(target)) {
            return fail(INVALID, "Recovery file " + target + " already exists or not writable");
        }
        int count = 0;
        int repaired = 0;
        try (LogCopy copy = LogCopy.create(target, records)) {
            announce(records);
            for (LogRecords.Entry entry = records.next(); entry != null; entry = records.next()) {
                LogRecords.Entry kept = entry.hasValidChecksum() ? entry : repaired(entry);
                repaired += kept.equals(entry) ? 0 : 1;
                if (verbose) {
                    say(line(entry));
                }
                copy.add(kept);
                count++;
            }
        }
        say("EOF reached after " + count + " txns.");
        say("Recovery file " + target + " has been written with " + repaired + " fixed CRC error(s)");
        return 0;
    }

    private LogRecords.Entry repaired(LogRecords.Entry entry) {
        LogRecords.Entry right = new LogRecords.Entry(entry.computeChecksum(), entry.txn());
        if (yes) {
            say("CRC FIXED - " + line(entry));
            return right;
        }
        say("CRC ERROR - " + line(entry));
        return isAgreed() ? right : entry;
    }

    private boolean isAgreed() {
        while (true) {
            String answer = ask("Would you like to fix it (Yes/No/Abort) ? ");
            String word = answer == null ? "a" : answer.strip().toLowerCase(Locale.ROOT);
            if (word.matches("a|abort")) {
                throw new CommandException("Recovery aborted.", 0);
            }
            if (word.matches("y|yes|n|no")) {
                return word.startsWith("y");
            }
        }
    }

    private int chop(LogRecords records) throws IOException {
        long last;
        try {
            last = Long.decode(String.valueOf(zxid));
        } catch (NumberFormatException ignored) {
            return fail(INVALID, "Name the last txn to keep: --zxid 0x100000005");
        }
        Path target = file.resolveSibling(file.getFileName() + ".chopped" + last);
        if (Files.exists(target)) {
            return fail(INVALID, target + " exists already.");
        }
        boolean found = false;
        try (LogCopy copy = LogCopy.create(target, records)) {
            found = copyUpTo(last, records, copy);
        } finally {
            if (!found) {
                Files.delete(target);
            }
        }
        return found ? 0 : fail(1, "Failed to chop " + file.getFileName() + ": it has no txn " + zxid + ".");
    }

    /// Does not read beyond the last txn: damage there may be the reason for the copy.
    private static boolean copyUpTo(long last, LogRecords records, LogCopy copy) throws IOException {
        for (LogRecords.Entry entry = records.next(); entry != null; entry = records.next()) {
            copy.add(entry);
            if (entry.zxid().value() == last) {
                return true;
            }
        }
        return false;
    }

    private static String line(LogRecords.Entry entry) {
        try {
            LoggedTxn txn = TxnCodec.decode(entry.txn());
            return TerminalWriter.isTerminal() ? TxnText.explainedLine(txn) : TxnText.line(txn);
        } catch (MalformedException e) {
            return "a txn of " + entry.txn().length + " bytes that cannot be read: " + e.getMessage();
        }
    }
}
