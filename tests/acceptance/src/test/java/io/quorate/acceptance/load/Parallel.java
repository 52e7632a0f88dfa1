package io.quorate.acceptance.load;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.assertj.core.api.ThrowingConsumer;

/// Runs steps that mostly wait at the same time, each on its own thread. A call waits for all of them.
public final class Parallel {
    private Parallel() {}

    public interface Step<T, R> {
        R apply(T input) throws Exception;
    }

    public static <T, R> List<R> map(Collection<T> inputs, Step<T, R> step) throws Exception {
        try (var threads = Executors.newCachedThreadPool()) {
            var futures = new ArrayList<Future<R>>();
            inputs.forEach(input -> futures.add(threads.submit(() -> step.apply(input))));
            var results = new ArrayList<R>();
            for (Future<R> future : futures) {
                results.add(future.get());
            }
            return results;
        }
    }

    public static <T> void forEach(Collection<T> inputs, ThrowingConsumer<T> step) throws Exception {
        map(inputs, input -> {
            step.accept(input);
            return input;
        });
    }
}
