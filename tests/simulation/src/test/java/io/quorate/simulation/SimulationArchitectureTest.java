package io.quorate.simulation;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.quorate.simulation.checker.ZabChecker;
import java.time.Clock;
import java.time.Instant;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The package rules: no cycles, a reference that is independent of the product, and no randomness besides the
/// seed.
class SimulationArchitectureTest {
    private static final JavaClasses SIMULATION = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.quorate.simulation");
    private static final String CHECKERS = ZabChecker.class.getPackageName() + "..";

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.quorate.(**)").should().beFreeOfCycles().check(SIMULATION);
    }

    @Test
    void theReferenceUsesOnlyModelAndProtocol() {
        assertImportsOnly("reference", "model", "protocol");
    }

    @Test
    void theHistoryCheckerDoesNotDependOnTheWorld() {
        assertImportsOnly("history", "model", "protocol", "auth", "simulation.reference");
    }

    @Test
    void clientsDoNotLookIntoServers() {
        // Operators need the types of configurations and rules.
        assertImportsOnly(
                "client",
                "model",
                "protocol",
                "zab.quorum",
                "replica.fairness",
                "simulation.world",
                "simulation.history");
    }

    @Test
    void theWorldDoesNotDependOnCheckers() {
        noClasses()
                .that()
                .resideInAPackage("io.quorate.simulation.world..")
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                        CHECKERS,
                        "io.quorate.simulation.history..",
                        "io.quorate.simulation.reference..",
                        "io.quorate.simulation.client..",
                        "io.quorate.simulation.plan.."))
                .check(SIMULATION);
    }

    @Test
    void noRealRandomnessClockOrThreadIsUsed() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "io.quorate.simulation.world..",
                        "io.quorate.storage.memory..",
                        "io.quorate.simulation.plan..",
                        "io.quorate.simulation.client..",
                        CHECKERS)
                .should()
                .dependOnClassesThat(
                        belongToAnyOf(Random.class, ThreadLocalRandom.class, Instant.class, Clock.class, Thread.class))
                .check(SIMULATION);
    }

    private static void assertImportsOnly(String name, String... mayImport) {
        String own = "io.quorate.simulation." + name + "..";
        String[] allowed =
                Stream.of(mayImport).map(other -> "io.quorate." + other + "..").toArray(String[]::new);
        noClasses()
                .that()
                .resideInAPackage(own)
                .should()
                .dependOnClassesThat(resideInAPackage("io.quorate..")
                        .and(not(resideInAPackage(own)))
                        // Every package may count events and report violations.
                        .and(not(resideInAPackage("io.quorate.simulation.report")))
                        .and(not(resideInAnyPackage(allowed))))
                .check(SIMULATION);
    }
}
