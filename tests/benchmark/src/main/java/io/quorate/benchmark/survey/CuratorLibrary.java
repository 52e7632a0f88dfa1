package io.quorate.benchmark.survey;

import io.quorate.benchmark.recipes.CuratorClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.Participant;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.framework.recipes.locks.Lease;
import org.apache.zookeeper.data.Stat;

/// Uses the cheapest call that does the job.
record CuratorLibrary(CuratorClient recipes) implements ClientLibrary {
    private CuratorFramework curator() {
        return recipes.curator();
    }

    @Override
    public byte[] get(String path) throws Exception {
        return curator().getData().forPath(path);
    }

    @Override
    public List<String> children(String path) throws Exception {
        return curator().getChildren().forPath(path);
    }

    @Override
    public void create(String path, byte[] data) throws Exception {
        curator().create().creatingParentsIfNeeded().forPath(path, data);
    }

    @Override
    public void set(String path, byte[] data) throws Exception {
        curator().setData().forPath(path, data);
    }

    @Override
    public void setAll(List<String> paths, byte[] data) throws Exception {
        var sets = new ArrayList<CuratorOp>();
        for (String path : paths) {
            sets.add(curator().transactionOp().setData().forPath(path, data));
        }
        curator().transaction().forOperations(sets);
    }

    @Override
    public byte[] update(String path, UnaryOperator<byte[]> change) throws Exception {
        var stat = new Stat();
        byte[] data = change.apply(curator().getData().storingStatIn(stat).forPath(path));
        curator().setData().withVersion(stat.getVersion()).forPath(path, data);
        return data;
    }

    @Override
    public void deleteTree(String path) throws Exception {
        curator().delete().deletingChildrenIfNeeded().forPath(path);
    }

    @Override
    public Cache watchZnode(String path, Consumer<byte[]> changed) throws Exception {
        return load(CuratorCache.build(curator(), path, CuratorCache.Options.SINGLE_NODE_CACHE), path, changed);
    }

    @Override
    public Cache watchTree(String path, String observed, Consumer<byte[]> changed) throws Exception {
        return load(CuratorCache.build(curator(), path), observed, changed);
    }

    private static Cache load(CuratorCache cache, String observed, Consumer<byte[]> changed) throws Exception {
        var loaded = new CompletableFuture<Integer>();
        cache.listenable()
                .addListener(CuratorCacheListener.builder()
                        .forChanges((_, znode) -> {
                            if (znode.getPath().equals(observed)) {
                                changed.accept(znode.getData());
                            }
                        })
                        .forInitialized(() -> loaded.complete(cache.size()))
                        .build());
        cache.start();
        return new Cache(ClientFeatures.await(loaded), cache);
    }

    @Override
    public void hold(Exclusion recipe, String path, Runnable section) throws Exception {
        switch (recipe) {
            case LOCK -> hold(new InterProcessMutex(curator(), path), section);
            case READ_LOCK -> hold(new InterProcessReadWriteLock(curator(), path).readLock(), section);
            case WRITE_LOCK -> hold(new InterProcessReadWriteLock(curator(), path).writeLock(), section);
            case SEMAPHORE -> {
                try (Lease _ = new InterProcessSemaphoreV2(curator(), path, Exclusion.PERMITS).acquire()) {
                    section.run();
                }
            }
            case ELECTION -> {
                try (var latch = new LeaderLatch(curator(), path, "candidate")) {
                    latch.start();
                    latch.await();
                    section.run();
                }
            }
        }
    }

    private static void hold(InterProcessLock lock, Runnable section) throws Exception {
        lock.acquire();
        try {
            section.run();
        } finally {
            lock.release();
        }
    }

    @Override
    public List<String> candidates(String path) throws Exception {
        return new LeaderLatch(curator(), path)
                .getParticipants().stream().map(Participant::getId).toList();
    }
}
