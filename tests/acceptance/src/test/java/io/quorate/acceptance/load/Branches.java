package io.quorate.acceptance.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.acceptance.harness.TreeImage;
import io.quorate.harness.Failures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/// A tree that grows and shrinks by one branch at a time. No name or ACL is used twice, so anything that a server keeps
/// of deleted znodes adds up. The content of a branch follows from its number.
final class Branches implements Activity {
    static final String ROOT = "/tree";

    private static final int MAX_BRANCHES = 120;
    private static final int LEAVES = 20;
    private static final int MAX_LEAF_BYTES = 400;

    /// Every so many branches have a large value.
    private static final int LARGE_PERIOD = 50;

    private static final int LARGE_BYTES = 200_000;

    private final Session session;
    private int oldest;
    private int next;
    private boolean growing = true;

    Branches(Session session) throws Exception {
        this.session = session;
        session.create(ROOT, "");
    }

    /// The data by path. A parent comes before its children.
    private static SortedMap<String, byte[]> branch(int number) {
        var random = new Random(number);
        var znodes = new TreeMap<String, byte[]>();
        String path = ROOT + "/branch-" + number;
        znodes.put(path, new byte[number % LARGE_PERIOD == 0 ? LARGE_BYTES : 0]);
        for (int leaf = 0; leaf < LEAVES; leaf++) {
            znodes.put(path + "/leaf-" + leaf, new byte[random.nextInt(MAX_LEAF_BYTES)]);
        }
        znodes.values().forEach(random::nextBytes);
        return znodes;
    }

    @Override
    public List<Task> tasks() {
        return List.of(new Task("writer of " + ROOT, Duration.ofMillis(150), this::change));
    }

    private void change() throws Exception {
        var operations = new ArrayList<Op>();
        if (growing) {
            var acl = new ArrayList<>(Ids.OPEN_ACL_UNSAFE);
            acl.add(new ACL(Perms.READ, new Id("digest", "user-" + next + ":hash")));
            branch(next).forEach((path, data) -> operations.add(Op.create(path, data, acl, CreateMode.PERSISTENT)));
            applyOnce(operations, Code.NODEEXISTS);
            next++;
        } else {
            branch(oldest).reversed().keySet().forEach(path -> operations.add(Op.delete(path, 0)));
            applyOnce(operations, Code.NONODE);
            oldest++;
        }
        growing = growing ? next - oldest < MAX_BRANCHES : next == oldest;
    }

    /// @param applied the error which shows that an earlier attempt has succeeded
    private void applyOnce(List<Op> operations, Code applied) throws Exception {
        var attempts = new AtomicInteger();
        try {
            var _ = session.retry(zk -> {
                attempts.incrementAndGet();
                long sentNanos = System.nanoTime();
                var results = zk.multi(operations);
                session.onWritten(sentNanos);
                return results;
            });
        } catch (KeeperException e) {
            if (e.code() != applied || attempts.get() == 1) {
                throw new AssertionError(
                        "a multi on " + operations.getFirst().getPath() + " has failed: " + Failures.brief(e), e);
            }
        }
    }

    @Override
    public void verify(TreeImage image) {
        var left = new TreeMap<>(image.below(ROOT));
        for (int number = oldest; number < next; number++) {
            branch(number).forEach((path, data) -> {
                TreeImage.Znode found = left.remove(path);
                if (found == null) {
                    throw new AssertionError("an acknowledged write is lost: there is no " + path);
                }
                if (!found.data().equals(new String(data, ISO_8859_1))) {
                    throw new AssertionError(path + " has other data than was written");
                }
            });
        }
        if (!left.isEmpty()) {
            throw new AssertionError("an acknowledged write is lost: " + left.firstKey() + " was deleted, but exists");
        }
    }
}
