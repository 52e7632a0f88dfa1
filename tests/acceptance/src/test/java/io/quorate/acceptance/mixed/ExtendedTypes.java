package io.quorate.acceptance.mixed;

/// Whether Apache's classes in this process know znodes with a time to live when they read files.
final class ExtendedTypes {
    private static final String PROPERTY = "zookeeper.extendedTypesEnabled";

    private ExtendedTypes() {}

    static void known(boolean known) {
        if (known) {
            System.setProperty(PROPERTY, "true");
        } else {
            System.clearProperty(PROPERTY);
        }
    }
}
