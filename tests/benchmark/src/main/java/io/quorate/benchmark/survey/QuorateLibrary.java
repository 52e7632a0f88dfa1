package io.quorate.benchmark.survey;

import io.quorate.benchmark.recipes.QuorateClient;
import io.quorate.client.Coordinator;
import io.quorate.client.Lease;
import io.quorate.client.Transaction;
import io.quorate.client.View;
import io.quorate.client.ZnodeValue;
import io.quorate.client.Znodes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Uses only the stable API.
record QuorateLibrary(QuorateClient recipes) implements ClientLibrary {
    private Znodes znodes() {
        return recipes.coordinator().znodes();
    }

    @Override
    public byte[] get(String path) throws InterruptedException {
        return znodes().read(path).orElseThrow().bytes();
    }

    @Override
    public List<String> children(String path) throws InterruptedException {
        return znodes().list(path);
    }

    @Override
    public void create(String path, byte[] data) throws InterruptedException, IOException {
        Fixture.check(znodes().create(path, ZnodeValue.of(data)), path);
    }

    @Override
    public void set(String path, byte[] data) throws InterruptedException {
        znodes().set(path, ZnodeValue.of(data));
    }

    @Override
    public void setAll(List<String> paths, byte[] data) throws InterruptedException {
        Transaction transaction = znodes().transaction();
        for (String path : paths) {
            transaction = transaction.set(path, ZnodeValue.of(data));
        }
        transaction.commit();
    }

    @Override
    public byte[] update(String path, UnaryOperator<byte[]> change) throws InterruptedException {
        return znodes().update(
                        path,
                        old -> ZnodeValue.of(change.apply(old.orElseThrow().bytes())))
                .bytes();
    }

    @Override
    public void deleteTree(String path) throws InterruptedException, IOException {
        Fixture.check(znodes().deleteTree(path), path);
    }

    @Override
    public Cache watchZnode(String path, Consumer<byte[]> changed) throws InterruptedException {
        View<Optional<ZnodeValue>> view = recipes.coordinator().watch(path);
        view.onChange(value -> value.map(ZnodeValue::bytes).ifPresent(changed));
        return new Cache(view.get().isPresent() ? 1 : 0, view);
    }

    @Override
    public Cache watchTree(String path, String observed, Consumer<byte[]> changed) throws InterruptedException {
        View<SortedMap<String, ZnodeValue>> view = recipes.coordinator().watchTree(path);
        view.onChange(tree ->
                Optional.ofNullable(tree.get(observed)).map(ZnodeValue::bytes).ifPresent(changed));
        return new Cache(view.get().size(), view);
    }

    @Override
    public void hold(Exclusion recipe, String path, Runnable section) throws InterruptedException {
        Coordinator coordinator = recipes.coordinator();
        try (Lease _ = switch (recipe) {
            case LOCK -> coordinator.lock(path).acquire();
            case READ_LOCK -> coordinator.readWriteLock(path).shared().acquire();
            case WRITE_LOCK -> coordinator.readWriteLock(path).exclusive().acquire();
            case SEMAPHORE -> coordinator.semaphore(path, Exclusion.PERMITS).acquire();
            case ELECTION -> coordinator.election(path).campaign("candidate");
        }) {
            section.run();
        }
    }

    @Override
    public List<String> candidates(String path) throws InterruptedException {
        return recipes.coordinator().election(path).candidates();
    }
}
