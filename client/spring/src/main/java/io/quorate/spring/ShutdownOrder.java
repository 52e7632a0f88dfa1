package io.quorate.spring;

import io.quorate.client.Coordinator;
import io.quorate.client.Registration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;

/// Removes registrations first, and keeps coordinators and leaderships until the jobs have ended.
final class ShutdownOrder implements SmartLifecycle, ApplicationListener<ContextClosedEvent> {
    /// That of Spring's schedulers, so that all waits for a job share one timeout. Web servers stop
    /// earlier.
    static final int PHASE = Integer.MAX_VALUE / 2;

    private final ConfigurableApplicationContext context;
    private volatile @Nullable ScheduledJobs jobs;

    ShutdownOrder(ConfigurableApplicationContext context) {
        this.context = context;
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        if (!event.getApplicationContext().equals(context)) {
            return;
        }
        // Executors with `await-termination` wait for their tasks only when they are destroyed, and
        // Spring destroys the dependents of a bean first.
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        for (Class<?> type : List.of(Coordinator.class, Leadership.class)) {
            for (String name : beans.getBeanNamesForType(type, false, false)) {
                for (String executor : beans.getBeanNamesForType(Executor.class, false, false)) {
                    beans.registerDependentBean(name, executor);
                }
            }
        }
        for (String name : beans.getBeanNamesForType(Registration.class, false, false)) {
            if (beans.getSingleton(name) instanceof Registration registration) {
                registration.close();
            }
        }
    }

    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    @Override
    public void start() {
        jobs = ScheduledJobs.of(context);
    }

    @Override
    public void stop() {
        jobs = null;
    }

    @Override
    public void stop(Runnable stopped) {
        ScheduledJobs running = Objects.requireNonNull(jobs);
        stop();
        Thread waiter = new Thread(
                () -> {
                    running.awaitWhile(() -> context.isClosed() && context.isActive());
                    stopped.run();
                },
                "quorate-shutdown");
        waiter.setDaemon(true);
        waiter.start();
    }

    @Override
    public boolean isRunning() {
        return jobs != null;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
