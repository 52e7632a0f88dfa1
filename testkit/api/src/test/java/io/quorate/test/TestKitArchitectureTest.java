package io.quorate.test;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

final class TestKitArchitectureTest {
    @Test
    void packagesHaveNoCycles() {
        JavaClasses api = new ClassFileImporter()
                .importUrl(Zk.class.getProtectionDomain().getCodeSource().getLocation());
        slices().matching("io.quorate.(**)").should().beFreeOfCycles().check(api);
    }
}
