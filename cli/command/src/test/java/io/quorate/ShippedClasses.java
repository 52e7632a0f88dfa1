package io.quorate;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.stream.Stream;

/// Reads modules for the tests of their architecture.
final class ShippedClasses {
    private ShippedClasses() {}

    /// The modules with these classes. Of other classes only the names are known, which saves seconds.
    static JavaClasses beside(Class<?>... types) {
        ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false);
        return new ClassFileImporter()
                .importUrls(Stream.of(types)
                        .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                        .toList());
    }
}
