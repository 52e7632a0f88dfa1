package io.quorate.acceptance.mixed;

/// Lets ZooKeeper's classes in the test's JVM read files with TTL znodes.
final class ExtendedTypes {
    private static final String PROPERTY = "zookeeper.extendedTypesEnabled";

    private ExtendedTypes() {}

    static void setEnabled(boolean setEnabled) {
        if (setEnabled) {
            System.setProperty(PROPERTY, "true");
        } else {
            System.clearProperty(PROPERTY);
        }
    }
}
