package io.quorate.spring;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.TaskExecutionOutcome;
import org.springframework.util.ClassUtils;

/// The `@Scheduled` methods of an application. At a shutdown, Spring itself does not wait for those on
/// virtual threads or on the application's own executor.
final class ScheduledJobs {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Collection<ScheduledTaskHolder> holders;

    ScheduledJobs(ApplicationContext context) {
        // Otherwise an older Spring would fail only when a leader has to stop.
        if (!ClassUtils.isPresent(
                "org.springframework.scheduling.config.TaskExecutionOutcome", ScheduledTask.class.getClassLoader())) {
            throw new IllegalStateException(
                    "Quorate's starter needs Spring Boot 3.4 or later, not " + SpringBootVersion.getVersion());
        }
        holders =
                context.getBeansOfType(ScheduledTaskHolder.class, false, false).values();
    }

    /// Waits until each job has been seen idle, or until `condition` is false.
    void awaitWhile(BooleanSupplier condition) {
        List<ScheduledTask> busy = new ArrayList<>();
        holders.forEach(holder -> busy.addAll(holder.getScheduledTasks()));
        while (condition.getAsBoolean()) {
            busy.removeIf(
                    job -> job.getTask().getLastExecutionOutcome().status() != TaskExecutionOutcome.Status.STARTED);
            if (busy.isEmpty()) {
                return;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}
