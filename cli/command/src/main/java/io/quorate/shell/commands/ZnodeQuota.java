package io.quorate.shell.commands;

import io.quorate.admin.Fields;
import io.quorate.client.Client;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.command.CommandException;
import io.quorate.model.Acl;
import io.quorate.model.Stat;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import io.quorate.shell.session.ShellSession;
import io.quorate.subtree.AclEntry;
import io.quorate.subtree.SubtreeWalk;
import io.quorate.tree.Quota;
import io.quorate.tree.QuotaText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
        if (before == null && !createNodes(after)) {
            set(flag, value);
            return;
        }
        if (before != null) {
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
        String above = limitedParent();
        if (above != null) {
            throw new CommandException(path + " has a parent " + above + " which has a quota");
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

    /// Null if no znode above has a quota.
    private @Nullable String limitedParent() throws InterruptedException {
        for (String above = rooted; above.lastIndexOf('/') > 0; ) {
            above = ZnodePath.parent(above);
            if (stat(Quota.limitsPath(above)).isPresent()) {
                return inward(above);
            }
        }
        return null;
    }

    private String inward(String serverPath) throws InterruptedException {
        return shell.client().chroot().inward(serverPath);
    }

    /// In one multi, so that there is never a limit without its usage.
    ///
    /// @return false if another client has changed a quota meanwhile
    private boolean createNodes(QuotaText limits) throws InterruptedException {
        Deque<String> missing = new ArrayDeque<>();
        String node = Quota.ROOT + rooted;
        while (node.length() > Quota.ROOT.length() && stat(node).isEmpty()) {
            missing.addFirst(node);
            node = ZnodePath.parent(node);
        }
        List<Acl> acl = inheritedAcl(node);
        List<Request> changes = new ArrayList<>();
        missing.forEach(parent -> changes.add(WriteCommands.persistent(parent, null, acl)));
        changes.add(WriteCommands.persistent(Quota.limitsPath(rooted), bytes(text(limits)), acl));
        if (stat(Quota.usagePath(rooted)).isPresent()) {
            changes.add(new Request.Delete(Quota.usagePath(rooted), Client.ANY_VERSION));
        }
        // Servers recount the usage when this znode is created.
        changes.add(WriteCommands.persistent(Quota.usagePath(rooted), bytes("count=0,bytes=0"), acl));
        try {
            shell.await(client.multi(changes));
            return true;
        } catch (RequestException e) {
            if (e.is(Failure.NO_NODE) || e.is(Failure.NODE_EXISTS)) {
                return false;
            }
            throw e.is(Failure.NO_AUTH) && !shell.isZkCli()
                    ? WriteCommands.forbidden("create", String.valueOf(e.path()), e, shell)
                    : e;
        }
    }

    /// The nearest ACL that protects `node` or a parent in the system tree. With an open ACL, which ZooKeeper's
    /// command line gives them, anybody could lift the limits.
    private List<Acl> inheritedAcl(String node) throws InterruptedException {
        List<Acl> acl = shell.await(client.getAcl(node)).acl();
        if (AclEntry.hidesDigests(acl)) {
            throw new CommandException("Nothing was changed. A new quota gets the ACL of " + node
                    + ", and only a user with the permission admin can read all of that ACL.");
        }
        return acl.equals(Acl.OPEN) && !node.equals(Quota.ROOT) ? inheritedAcl(ZnodePath.parent(node)) : acl;
    }

    private Optional<Stat> stat(String node) throws InterruptedException {
        return shell.await(client.exists(node, false));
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
            String above = limitedParent();
            new Output(shell)
                    .done(
                            above == null
                                    ? "There is no quota for " + path + ". `setquota` sets one."
                                    : path + " counts towards the quota of " + above + ". `listquota "
                                            + shell.quoted(above) + "` shows it.",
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

    /// Also deletes the parents in the system tree that become empty. In one multi: the user may have the permission
    /// for only some of these znodes.
    ///
    /// @return whether there was a quota
    boolean delete() throws InterruptedException {
        if (stat(Quota.limitsPath(rooted)).isEmpty()) {
            return false;
        }
        List<String> nodes = new ArrayList<>(List.of(Quota.limitsPath(rooted)));
        if (stat(Quota.usagePath(rooted)).isPresent()) {
            nodes.add(Quota.usagePath(rooted));
        }
        String node = Quota.ROOT + rooted;
        int deletedChildren = nodes.size();
        while (node.length() > Quota.ROOT.length()
                && stat(node).map(Stat::numChildren).orElse(0) == deletedChildren) {
            nodes.add(node);
            node = ZnodePath.parent(node);
            deletedChildren = 1;
        }
        try {
            shell.await(client.multi(nodes.stream()
                    .<Request>map(each -> new Request.Delete(each, Client.ANY_VERSION))
                    .toList()));
            return true;
        } catch (RequestException e) {
            if (e.is(Failure.NO_NODE) || e.is(Failure.NOT_EMPTY)) {
                // Another client has changed a quota meanwhile.
                return delete();
            }
            throw e.is(Failure.NO_AUTH) && !shell.isZkCli()
                    ? WriteCommands.forbidden("delete", String.valueOf(e.path()), e, shell)
                    : e;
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
