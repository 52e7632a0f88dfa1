package io.quorate.shell.commands;

import io.quorate.admin.Fields;
import io.quorate.client.Client;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.command.CommandException;
import io.quorate.model.Acl;
import io.quorate.model.ZnodePath;
import io.quorate.shell.session.ShellSession;
import io.quorate.subtree.Parents;
import io.quorate.subtree.SubtreeWalk;
import io.quorate.tree.Quota;
import io.quorate.tree.QuotaText;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The quota of one znode. It is stored in two system znodes: clients write the limits, servers the usage.
/// Servers log a warning above a soft limit. With `enforceQuota`, they reject writes above a hard one.
final class ZnodeQuota {
    private static final long NO_LIMIT = -1;
    private static final QuotaText UNLIMITED = new QuotaText(new TreeMap<>());

    /// The names of the limits, by the flags of the commands.
    private static final Map<String, String> NAMES =
            Map.of("n", "count", "b", "bytes", "N", "countHardLimit", "B", "byteHardLimit");

    private final String path;
    private final ShellSession shell;
    private final Client client;
    private final String rooted;

    ZnodeQuota(String path, ShellSession shell) throws InterruptedException {
        this.path = path;
        this.shell = shell;
        // System znodes are outside of the chroot.
        this.client = shell.client().unrooted();
        this.rooted = shell.client().chroot().outward(path);
    }

    void set(String flag, long value) throws InterruptedException {
        if (rooted.equals("/")) {
            throw new CommandException("cannot set a quota on the root");
        }
        if (shell.await(client.exists(rooted, false)).isEmpty()) {
            throw new CommandException(path + " does not exist.");
        }
        refuseOverlap();
        QuotaText before = read(Quota.limitsPath(rooted));
        QuotaText after = (before == null ? UNLIMITED : before).with(Objects.requireNonNull(NAMES.get(flag)), value);
        if (before == null) {
            createNodes(after);
        } else {
            shell.await(client.setData(Quota.limitsPath(rooted), bytes(text(after)), -1));
        }
        warn(after);
        if (hasHardLimit(after)) {
            QuotaEnforcement.checkHardLimit(shell);
        } else {
            QuotaEnforcement.explainSoftLimit(shell);
        }
    }

    private static boolean hasHardLimit(QuotaText limits) {
        return limits.countHardLimit() > NO_LIMIT || limits.byteHardLimit() > NO_LIMIT;
    }

    /// Servers do not support a quota below another one.
    private void refuseOverlap() throws InterruptedException {
        for (String above = ZnodePath.parent(rooted); above.length() > 1; above = ZnodePath.parent(above)) {
            if (shell.await(client.exists(Quota.limitsPath(above), false)).isPresent()) {
                throw new CommandException(path + " has a parent " + inward(above) + " which has a quota");
            }
        }
        if (shell.await(client.exists(Quota.ROOT + rooted, false)).isEmpty()) {
            return;
        }
        for (String node : SubtreeWalk.pathsByLevel(client, Quota.ROOT + rooted)) {
            String below = Quota.prefixOfLimits(node);
            if (below != null && !below.equals(rooted)) {
                throw new CommandException(path + " has a child " + inward(below) + " which has a quota");
            }
        }
    }

    private String inward(String serverPath) throws InterruptedException {
        return shell.client().chroot().inward(serverPath);
    }

    private void createNodes(QuotaText limits) throws InterruptedException {
        String node = Quota.ROOT;
        for (String name : rooted.substring(1).split("/", 0)) {
            node += "/" + name;
            Parents.createIfAbsent(client, node, null, Acl.OPEN);
        }
        Parents.createIfAbsent(client, Quota.limitsPath(rooted), bytes(text(limits)), Acl.OPEN);
        // Servers recount the usage when this znode is created.
        Parents.createIfAbsent(client, Quota.usagePath(rooted), bytes("count=0,bytes=0"), Acl.OPEN);
    }

    private void warn(QuotaText limits) throws InterruptedException {
        QuotaText usage = read(Quota.usagePath(rooted));
        if (usage == null || shell.printsJson()) {
            return;
        }
        if (exceeds(usage.count(), limits.count(), limits.countHardLimit())) {
            shell.out()
                    .println("[Warning]: the count quota you create is less than the existing count:" + usage.count());
        }
        if (exceeds(usage.bytes(), limits.bytes(), limits.byteHardLimit())) {
            shell.out()
                    .println("[Warning]: the bytes quota you create is less than the existing bytes:" + usage.bytes());
        }
    }

    private static boolean exceeds(long usage, long soft, long hard) {
        return (soft > NO_LIMIT && soft < usage) || (hard > NO_LIMIT && hard < usage);
    }

    /// For `quorate shell`.
    void show() throws InterruptedException {
        QuotaText limits = read(Quota.limitsPath(rooted));
        QuotaText usage = read(Quota.usagePath(rooted));
        if (limits == null || usage == null) {
            new Output(shell)
                    .done(
                            "There is no quota for " + path + ". `setquota` sets one.",
                            new Fields().with("path", path).with("quota", null));
            return;
        }
        new Output(shell)
                .result(
                        String.join(
                                System.lineSeparator(),
                                path,
                                "  znodes  " + usage.count() + words(limits.count(), limits.countHardLimit()),
                                "  bytes   " + usage.bytes() + words(limits.bytes(), limits.byteHardLimit())),
                        new Fields()
                                .with("path", path)
                                .with("znodes", usage.count())
                                .with("bytes", usage.bytes())
                                .with("softZnodes", limits.count())
                                .with("hardZnodes", limits.countHardLimit())
                                .with("softBytes", limits.bytes())
                                .with("hardBytes", limits.byteHardLimit()));
        if (hasHardLimit(limits) && !shell.printsJson()) {
            QuotaEnforcement.checkHardLimit(shell);
        }
    }

    /// The limits of a usage, to be printed after it.
    private static String words(long soft, long hard) {
        return (soft == NO_LIMIT ? "" : ", soft limit " + soft)
                + (hard == NO_LIMIT ? "" : ", hard limit " + hard)
                + (soft == NO_LIMIT && hard == NO_LIMIT ? ", no limit" : "");
    }

    void list() throws InterruptedException {
        shell.err().println("absolute path is " + Quota.limitsPath(rooted));
        QuotaText limits = read(Quota.limitsPath(rooted));
        QuotaText usage = limits == null ? null : read(Quota.usagePath(rooted));
        if (limits == null || usage == null) {
            shell.err().println("quota for " + path + " does not exist.");
            return;
        }
        shell.out().println("Output quota for " + path + " " + text(limits));
        shell.out().println("Output stat for " + path + " count=" + usage.count() + ",bytes=" + usage.bytes());
    }

    /// @return whether there was a quota
    boolean unlimit(String flag) throws InterruptedException {
        QuotaText limits = read(Quota.limitsPath(rooted));
        if (limits == null) {
            return false;
        }
        byte[] data = bytes(text(limits.with(Objects.requireNonNull(NAMES.get(flag)), NO_LIMIT)));
        shell.await(client.setData(Quota.limitsPath(rooted), data, -1));
        return true;
    }

    /// Also deletes parents in the system tree that are empty afterwards.
    ///
    /// @return whether there was a quota
    boolean delete() throws InterruptedException {
        if (shell.await(client.exists(Quota.limitsPath(rooted), false)).isEmpty()) {
            return false;
        }
        deleteIfThere(Quota.limitsPath(rooted));
        deleteIfThere(Quota.usagePath(rooted));
        for (String node = Quota.ROOT + rooted; node.length() > Quota.ROOT.length(); node = ZnodePath.parent(node)) {
            if (!deleteIfThere(node)) {
                break;
            }
        }
        return true;
    }

    /// @return whether it does not exist any more
    private boolean deleteIfThere(String node) throws InterruptedException {
        try {
            shell.await(client.delete(node, -1));
            return true;
        } catch (RequestException e) {
            if (e.is(Failure.NO_NODE) || e.is(Failure.NOT_EMPTY)) {
                return e.is(Failure.NO_NODE);
            }
            throw e;
        }
    }

    private @Nullable QuotaText read(String node) throws InterruptedException {
        try {
            byte[] data = shell.await(client.getData(node, false)).data();
            return Objects.requireNonNullElse(QuotaText.parse(data), UNLIMITED);
        } catch (RequestException e) {
            if (e.is(Failure.NO_NODE)) {
                return null;
            }
            throw e;
        }
    }

    /// Always with all four limits. Because of the `=` before the semicolon, servers before 3.7 read the first two
    /// only.
    private static String text(QuotaText limits) {
        return "count=" + limits.count() + ",bytes=" + limits.bytes() + "=;byteHardLimit=" + limits.byteHardLimit()
                + ";countHardLimit=" + limits.countHardLimit();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
