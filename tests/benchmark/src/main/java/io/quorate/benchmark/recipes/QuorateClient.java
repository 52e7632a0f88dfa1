package io.quorate.benchmark.recipes;

import io.quorate.benchmark.load.TlsKeys;
import io.quorate.benchmark.recipes.RecipeClient.Instance;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.Coordinator;
import io.quorate.client.Lease;
import io.quorate.client.Lock;
import io.quorate.client.Registration;
import io.quorate.client.ServiceInstance;
import io.quorate.client.Tls;
import io.quorate.client.View;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A session of our own recipes.
public final class QuorateClient implements RecipeClient {
    private final Coordinator coordinator;
    private final List<Registration> registrations = new CopyOnWriteArrayList<>();

    private QuorateClient(Coordinator coordinator) {
        this.coordinator = coordinator;
    }

    static QuorateClient connect(String server) throws InterruptedException {
        return connect(server, null);
    }

    /// @param keys null without TLS
    public static QuorateClient connect(String server, @Nullable TlsKeys keys) throws InterruptedException {
        ClientSettings settings = ClientSettings.of(ConnectString.parse(server));
        return new QuorateClient(
                Coordinator.builder(keys == null ? settings : settings.withTls(new Tls(keys.newContext(), true)))
                        .sessionTimeout(SESSION_TIMEOUT)
                        .connectTimeout(SESSION_TIMEOUT)
                        // Curator has no logger either.
                        .logging(false)
                        .connect());
    }

    public Coordinator coordinator() {
        return coordinator;
    }

    @Override
    public Mutex lock(String path) {
        Lock lock = coordinator.lock(path);
        return section -> {
            try (Lease lease = lock.acquire()) {
                section.accept(lease.fencingToken());
            }
        };
    }

    @Override
    public AutoCloseable register(Instance instance) throws InterruptedException {
        Registration registration = coordinator
                .registry(REGISTRY)
                .register(SERVICE, ServiceInstance.of(instance.id(), instance.address(), instance.port()));
        registrations.add(registration);
        return () -> {
            registrations.remove(registration);
            registration.close();
        };
    }

    @Override
    public Supplier<List<Instance>> watch(Runnable changed) throws InterruptedException {
        View<List<ServiceInstance>> view = coordinator.registry(REGISTRY).watch(SERVICE);
        view.onChange(_ -> changed.run());
        return () -> view.get().stream()
                .map(instance -> new Instance(instance.id(), instance.address(), instance.port()))
                .toList();
    }

    @Override
    public void close() {
        registrations.forEach(Registration::close);
        coordinator.close();
    }
}
