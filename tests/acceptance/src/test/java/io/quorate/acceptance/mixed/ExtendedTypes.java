package io.quorate.acceptance.mixed;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Lets ZooKeeper's classes in the test's JVM read files with TTL znodes.
final class ExtendedTypes implements BeforeAllCallback, AfterAllCallback {
    private static final String PROPERTY = "zookeeper.extendedTypesEnabled";

    @Override
    public void beforeAll(ExtensionContext context) {
        System.setProperty(PROPERTY, "true");
    }

    @Override
    public void afterAll(ExtensionContext context) {
        System.clearProperty(PROPERTY);
    }
}
