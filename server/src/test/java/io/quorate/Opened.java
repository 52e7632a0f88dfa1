package io.quorate;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.ArrayList;
import java.util.List;

/// The resources that a test has opened. They are closed in reverse order.
public final class Opened implements AutoCloseable {
    private final List<AutoCloseable> resources = new ArrayList<>();

    public <T extends AutoCloseable> T add(T resource) {
        resources.add(resource);
        return resource;
    }

    @Override
    public void close() {
        resources.reversed().forEach(resource -> assertThatCode(resource::close).doesNotThrowAnyException());
    }
}
