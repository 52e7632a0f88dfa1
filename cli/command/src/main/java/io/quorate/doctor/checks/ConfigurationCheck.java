package io.quorate.doctor.checks;

import static io.quorate.model.ShellWord.quoted;

import io.quorate.command.Sentences;
import io.quorate.doctor.findings.Findings;
import io.quorate.installation.ConfiguredServer;
import io.quorate.installation.ForeignConfig;
import io.quorate.runtime.configuration.Whitelist;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/// Checks that a server would start with a zoo.cfg, and that its settings are not risky.
public record ConfigurationCheck(ConfiguredServer configured, Findings findings) {
    private static final long SMALL_TICK_MILLIS = 200;
    private static final long USUAL_TICK_MILLIS = 2_000;
    private static final long USUAL_SYNC_MILLIS = 10_000;
    private static final long USUAL_INIT_MILLIS = 20_000;
    private static final long SHORT_SYNC_MILLIS = 2_000;
    private static final long SHORT_INIT_MILLIS = 5_000;
    private static final long LONG_SESSION_MILLIS = 600_000;
    private static final long FEW_TXNS = 1_000;
    private static final long LARGE_FRAME_BYTES = 64L << 20;

    private static final String FORCE_SYNC_REMEDY = "Remove forceSync. If writes are then too slow, use a faster disk.";
    private static final String SKIP_ACL_REMEDY = "Remove skipACL. First check that the ACLs admit your clients.";

    /// Words that are expensive for a server, or reveal watches and addresses of clients.
    private static final Set<String> COSTLY_WORDS = Set.of("*", "wchc", "wchp", "cons", "dump", "crst", "srst", "stmk");

    public void check() {
        if (configured.file() == null) {
            return;
        }
        asTheServerSees();
        if (!configured.entries().isEmpty()) {
            safety();
            access();
            times();
            limits();
            membership();
        }
    }

    private Findings.Place file() {
        return findings.at(configured.name());
    }

    private void asTheServerSees() {
        configured
                .configError()
                .ifPresent(sentence ->
                        file().error("A server would not start: " + sentence + ".", "Correct it and check again."));
        if (configured.jaasAssumed()) {
            file().note(ForeignConfig.JAAS_UNCHECKED, ForeignConfig.JAAS_REMEDY);
        }
        configured.warnings().forEach((warning, kind) -> {
            switch (kind) {
                case GENERAL -> file().warning(warning, remedyFor(warning));
                case HARMLESS -> file().note(warning, remedyFor(warning));
                case EVEN_VOTERS -> {
                    // The check of the server list reports this, with a remedy.
                }
            }
        });
    }

    /// For the server's warnings that do not say what to do.
    private static String remedyFor(String warning) {
        if (warning.startsWith("forceSync=no:")) {
            return FORCE_SYNC_REMEDY;
        }
        if (warning.startsWith("skipACL=yes:")) {
            return SKIP_ACL_REMEDY;
        }
        if (warning.startsWith("Only one server")) {
            return "Remove the line. If the client port is only in that line, set clientPort.";
        }
        if (warning.startsWith("These keys tune")) {
            return "Remove these keys, unless ZooKeeper also uses this configuration.";
        }
        return warning.startsWith("peerType=") || warning.startsWith("oraclePath has no effect")
                ? "Remove the key."
                : "";
    }

    private void safety() {
        if (configured.setting("dataDir", "").matches("/tmp/zookeeper\\d*(/.*)?")) {
            file().warning(
                            "dataDir is in /tmp. A reboot or a cleanup job can delete all znodes.",
                            "Stop the server, move the directory to a place such as /var/lib/quorate, and change dataDir.");
        }
        if (configured.config() == null
                && configured.setting("forceSync", "yes").equals("no")) {
            file().warning("forceSync=no: acknowledged writes may be lost in a power failure.", FORCE_SYNC_REMEDY);
        }
        if (configured.sets("snapshot.trust.empty", "true")) {
            file().warning(
                            "snapshot.trust.empty=true: if the snapshots are lost, the server starts with incomplete"
                                    + " data. The key is meant for one start after an upgrade from ZooKeeper 3.4.",
                            "Remove snapshot.trust.empty as soon as the server has a snapshot.");
        }
        if (configured.sets("digest.enabled", "false")) {
            file().note(
                            "digest.enabled=false: the servers cannot detect that their trees differ.",
                            "Remove digest.enabled on all servers.");
        }
        if (configured.sets("closeSessionTxn.enabled", "false")) {
            file().note(
                            "closeSessionTxn.enabled=false: servers may delete different ephemeral znodes when a session ends.",
                            "Remove closeSessionTxn.enabled on all servers. First upgrade any ZooKeeper before 3.6.");
        }
        if (configured.number("snapCount", 100_000) < FEW_TXNS) {
            file().warning(
                            "snapCount=" + configured.setting("snapCount", "")
                                    + ": the server writes a full snapshot every few txns.",
                            "Set snapCount=100000, or at least " + FEW_TXNS + ".");
        }
    }

    private void access() {
        boolean skipsAcl = configured.setting("skipACL", "no").equals("yes");
        if (skipsAcl && configured.config() == null) {
            file().warning("skipACL=yes: every client may read and change every znode.", SKIP_ACL_REMEDY);
        }
        if (skipsAcl && configured.sets("reconfigEnabled", "true")) {
            file().error(
                            "reconfigEnabled=true with skipACL=yes: every client may remove servers from the ensemble.",
                            SKIP_ACL_REMEDY);
        }
        List<String> words = Whitelist.words(configured.setting("4lw.commands.whitelist", "")).stream()
                .filter(COSTLY_WORDS::contains)
                .toList();
        if (!words.isEmpty()) {
            file().note(
                            "4lw.commands.whitelist holds " + String.join(", ", words)
                                    + ": any client can request expensive lists or reset counters.",
                            "Set 4lw.commands.whitelist=srvr,mntr,conf,envi,hash,ruok,isro,load for Quorate's tools,"
                                    + " and add the words that your monitoring needs.");
        }
        if (configured.number("maxClientCnxns", 60) == 0 && configured.number("maxCnxns", 0) <= 0) {
            file().warning(
                            "maxClientCnxns=0: one client can open connections until the server runs out of resources.",
                            "Set maxClientCnxns=60, or as many as one address needs. If many clients share an address,"
                                    + " limit the total instead, such as with maxCnxns=10000.");
        }
        if (configured.sets("admin.enableServer", "true")
                && configured.setting("admin.serverAddress", "0.0.0.0").equals("0.0.0.0")) {
            file().note(
                            "ZooKeeper's HTTP admin server listens on every address, without authentication.",
                            "Set admin.serverAddress=127.0.0.1.");
        }
    }

    private void times() {
        long tick = configured.number("tickTime", 3_000);
        if (tick > 0 && tick < SMALL_TICK_MILLIS) {
            file().warning(
                            "tickTime=" + tick
                                    + ": a short pause of the JVM can expire sessions and cause an election.",
                            "Set tickTime=" + USUAL_TICK_MILLIS
                                    + " on all servers. initLimit and syncLimit grow with it.");
        }
        long max = configured.number("maxSessionTimeout", -1);
        if (max > LONG_SESSION_MILLIS) {
            file().note(
                            "maxSessionTimeout=" + max + ": the ephemerals of a client that is gone may stay for "
                                    + max / 60_000 + " minutes.",
                            "Set maxSessionTimeout=" + LONG_SESSION_MILLIS + " or less, unless clients need more.");
        }
        if (!configured.isEnsemble()) {
            return;
        }
        long sync = tick * configured.number("syncLimit", 0);
        if (sync > 0 && sync < SHORT_SYNC_MILLIS) {
            file().warning(
                            "syncLimit is " + sync
                                    + " ms: a longer pause disconnects a follower, and can cause an election.",
                            setTicks("syncLimit", USUAL_SYNC_MILLIS, tick));
        }
        long init = tick * configured.number("initLimit", 0);
        if (init > 0 && init < SHORT_INIT_MILLIS) {
            file().warning(
                            "initLimit is " + init + " ms: a follower that needs longer to get a snapshot cannot join.",
                            setTicks("initLimit", USUAL_INIT_MILLIS, tick) + " Large snapshots need more.");
        }
    }

    /// Agrees with the advice for a short tick, so that both can be followed.
    private static String setTicks(String key, long millis, long tick) {
        boolean isShort = tick < SMALL_TICK_MILLIS;
        return "Set " + (isShort ? "tickTime=" + USUAL_TICK_MILLIS + " and " : "") + key + "="
                + Math.ceilDiv(millis, isShort ? USUAL_TICK_MILLIS : tick) + " on all servers.";
    }

    private void limits() {
        long frame = configured.number("jute.maxbuffer", 1_048_575);
        if (frame > LARGE_FRAME_BYTES) {
            file().warning(
                            "jute.maxbuffer=" + frame + ": a few such requests fill the heap of every server.",
                            "Store large values elsewhere. When no snapshot or log has a larger value any more, set"
                                    + " jute.maxbuffer=" + LARGE_FRAME_BYTES + " or less on all servers.");
        }
        String keys = Sentences.list(configured.entries().keySet().stream()
                .filter(key -> key.endsWith(".password") || key.endsWith("superDigest"))
                .sorted());
        if (!keys.isEmpty() && configured.file() != null && FileOwners.othersMayRead(configured.file())) {
            file().warning(
                            "Everybody on this machine may read the file, and it holds " + keys + ".",
                            "Make sure that the server's user owns the file or is in its group. Then run `chmod 640 "
                                    + quoted(configured.file()) + "`.");
        }
    }

    /// Servers write these files during a reconfiguration.
    private void membership() {
        Path own = configured.file();
        if (own == null || !configured.sets("reconfigEnabled", "true")) {
            return;
        }
        Path file = ConfiguredServer.rewritten(own, configured.entries());
        Path next = file.resolveSibling(file.getFileName() + ".dynamic.next");
        if (Files.exists(next)) {
            findings.note(
                    next,
                    "A change of the ensemble was proposed when the server stopped, and perhaps never decided.",
                    "Keep the file. The server learns the result after its start.");
        }
        Path data = configured.data();
        Path directory = file.toAbsolutePath().getParent();
        if (data == null || directory == null || !Files.isDirectory(data) || !Files.isDirectory(directory)) {
            return;
        }
        String server = FileOwners.owner(data);
        if (!FileOwners.owner(directory).equals(server) && !server.equals("root")) {
            findings.warning(
                    directory,
                    "reconfigEnabled=true has servers write their configuration here, and the directory belongs to "
                            + FileOwners.owner(directory) + ", the data to " + server + ".",
                    "Give the directory to " + server + ", or name one that belongs to it in reconfigDirectory.");
        }
    }
}
