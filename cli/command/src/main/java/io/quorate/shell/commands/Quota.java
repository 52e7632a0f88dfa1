package io.quorate.shell.commands;

import io.quorate.client.Client;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.command.CommandException;
import io.quorate.model.Acl;
import io.quorate.model.ZnodePath;
import io.quorate.shell.session.ShellSession;
import io.quorate.subtree.Parents;
import io.quorate.subtree.SubtreeWalk;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// The quota of one znode. It is stored in two system znodes: clients write the limits, servers the usage.
final class Quota {
    static final String ROOT = "/zookeeper/quota";

    private static final String LIMITS = "/zookeeper_limits";
    private static final String USAGE = "/zookeeper_stats";

    private final String path;
    private final ShellSession shell;
    private final Client client;
    private final String rooted;

    Quota(String path, ShellSession shell) throws InterruptedException {
        this.path = path;
        this.shell = shell;
        // System znodes are outside of the chroot.
        this.client = shell.client().unrooted();
        this.rooted = shell.client().chroot().outward(path);
    }

    private static String limits(String rooted) {
        return ROOT + rooted + LIMITS;
    }

    void set(String flag, long value) throws InterruptedException {
        if (rooted.equals("/")) {
            throw new CommandException("cannot set a quota on the root");
        }
        if (shell.await(client.exists(rooted, false)).isEmpty()) {
            throw new CommandException(path + " does not exist.");
        }
        refuseOverlap();
        QuotaLimits before = read(limits(rooted));
        QuotaLimits after = (before == null ? QuotaLimits.UNLIMITED : before).with(flag, value);
        if (before == null) {
            createNodes(after);
        } else {
            shell.await(client.setData(limits(rooted), bytes(after.text()), -1));
        }
        warn(after);
    }

    /// Servers do not support a quota below another one.
    private void refuseOverlap() throws InterruptedException {
        for (String above = ZnodePath.parent(rooted); above.length() > 1; above = ZnodePath.parent(above)) {
            if (shell.await(client.exists(limits(above), false)).isPresent()) {
                throw new CommandException(path + " has a parent " + inward(above) + " which has a quota");
            }
        }
        if (shell.await(client.exists(ROOT + rooted, false)).isEmpty()) {
            return;
        }
        for (String node : SubtreeWalk.pathsByLevel(client, ROOT + rooted)) {
            if (node.endsWith(LIMITS) && !node.equals(limits(rooted))) {
                String below = node.substring(ROOT.length(), node.length() - LIMITS.length());
                throw new CommandException(path + " has a child " + inward(below) + " which has a quota");
            }
        }
    }

    private String inward(String serverPath) throws InterruptedException {
        return shell.client().chroot().inward(serverPath);
    }

    private void createNodes(QuotaLimits limits) throws InterruptedException {
        String node = ROOT;
        for (String name : rooted.substring(1).split("/", 0)) {
            node += "/" + name;
            create(node, null);
        }
        create(limits(rooted), bytes(limits.text()));
        // Servers recount the usage when this znode is created.
        create(ROOT + rooted + USAGE, bytes(new QuotaLimits(0, 0, QuotaLimits.NONE, QuotaLimits.NONE).usageText()));
    }

    private void create(String node, byte @Nullable [] data) throws InterruptedException {
        Parents.createIfAbsent(client, node, data, Acl.OPEN);
    }

    private void warn(QuotaLimits limits) throws InterruptedException {
        QuotaLimits usage = read(ROOT + rooted + USAGE);
        if (usage == null || shell.printsJson()) {
            return;
        }
        if (limits.countBelow(usage.count())) {
            shell.out()
                    .println("[Warning]: the count quota you create is less than the existing count:" + usage.count());
        }
        if (limits.bytesBelow(usage.bytes())) {
            shell.out()
                    .println("[Warning]: the bytes quota you create is less than the existing bytes:" + usage.bytes());
        }
    }

    /// For `quorate shell`.
    void show() throws InterruptedException {
        QuotaLimits limits = read(limits(rooted));
        QuotaLimits usage = read(ROOT + rooted + USAGE);
        if (limits == null || usage == null) {
            new Output(shell)
                    .done(
                            "There is no quota for " + path + ". `setquota` sets one.",
                            json -> json.text("path", path).text("quota", null));
            return;
        }
        new Output(shell)
                .result(
                        String.join(
                                System.lineSeparator(),
                                path,
                                "  znodes  " + usage.count() + QuotaLimits.words(limits.count(), limits.hardCount()),
                                "  bytes   " + usage.bytes() + QuotaLimits.words(limits.bytes(), limits.hardBytes())),
                        json -> json.text("path", path)
                                .number("znodes", usage.count())
                                .number("bytes", usage.bytes())
                                .number("softZnodes", limits.count())
                                .number("hardZnodes", limits.hardCount())
                                .number("softBytes", limits.bytes())
                                .number("hardBytes", limits.hardBytes()));
    }

    void list() throws InterruptedException {
        shell.err().println("absolute path is " + limits(rooted));
        QuotaLimits limits = read(limits(rooted));
        QuotaLimits usage = limits == null ? null : read(ROOT + rooted + USAGE);
        if (limits == null || usage == null) {
            shell.err().println("quota for " + path + " does not exist.");
            return;
        }
        shell.out().println("Output quota for " + path + " " + limits.text());
        shell.out().println("Output stat for " + path + " " + usage.usageText());
    }

    /// @return whether there was a quota
    boolean unlimit(String flag) throws InterruptedException {
        QuotaLimits limits = read(limits(rooted));
        if (limits == null) {
            return false;
        }
        byte[] data = bytes(limits.with(flag, QuotaLimits.NONE).text());
        shell.await(client.setData(limits(rooted), data, -1));
        return true;
    }

    /// Also deletes parents in the system tree that are empty afterwards.
    ///
    /// @return whether there was a quota
    boolean delete() throws InterruptedException {
        if (shell.await(client.exists(limits(rooted), false)).isEmpty()) {
            return false;
        }
        deleteIfThere(limits(rooted));
        deleteIfThere(ROOT + rooted + USAGE);
        for (String node = ROOT + rooted; node.length() > ROOT.length(); node = ZnodePath.parent(node)) {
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
            if (e.is(Failure.NO_NODE)) {
                return true;
            }
            if (e.is(Failure.NOT_EMPTY)) {
                return false;
            }
            throw e;
        }
    }

    private @Nullable QuotaLimits read(String node) throws InterruptedException {
        try {
            return QuotaLimits.parse(shell.await(client.getData(node, false)).data());
        } catch (RequestException e) {
            if (e.is(Failure.NO_NODE)) {
                return null;
            }
            throw e;
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
