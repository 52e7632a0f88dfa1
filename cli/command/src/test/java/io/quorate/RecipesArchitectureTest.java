package io.quorate;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import io.quorate.client.Coordinator;
import io.quorate.client.Guard;
import io.quorate.client.Lease;
import io.quorate.client.ServiceInstance;
import io.quorate.sasl.Login;
import java.util.Date;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// The recipes of the client are pure, and their API hides the wire.
final class RecipesArchitectureTest {
    private static final JavaClasses ALL = ShippedClasses.beside(Coordinator.class, Login.class);
    private static final JavaClasses RECIPES = ALL.that(JavaClass.Predicates.resideInAPackage("io.quorate.recipe.."));

    private static final String PURE = "io\\.quorate\\.(recipe|model|protocol)(\\..*)?|org\\.jspecify\\.annotations"
            + "|java\\.lang(\\.(invoke|runtime|annotation))?|java\\.nio\\.charset|java\\.util(\\.(function|stream))?";

    @Test
    void theRecipesHaveNoThreadsNoClockNoSocketsAndNoRandomness() {
        classes()
                .should()
                .onlyDependOnClassesThat(describe("are pure", (JavaClass type) -> {
                    JavaClass element = type.getBaseComponentType();
                    return element.isPrimitive()
                            || element.getPackageName().matches(PURE)
                            || element.isEquivalentTo(CompletableFuture.class)
                            || element.isEquivalentTo(TimeUnit.class);
                }))
                .check(RECIPES);
        noClasses()
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(
                        Thread.class,
                        ThreadLocal.class,
                        System.class,
                        Runtime.class,
                        ProcessHandle.class,
                        Random.class,
                        SplittableRandom.class,
                        UUID.class,
                        Timer.class,
                        Date.class)
                .check(RECIPES);
        // The impure methods of the types that are allowed.
        noClasses()
                .should()
                .callMethodWhere(describe(
                        "blocks, uses a thread or is random",
                        call -> call.getTarget()
                                .getFullName()
                                .matches(".*(CompletableFuture\\.(get|join|\\w+Async|\\w+Timeout|delayedExecutor)"
                                        + "|\\.(sleep|wait|timedWait|random|shuffle|parallel|parallelStream))\\(.*")))
                .check(RECIPES);
    }

    @Test
    void theApiShowsNoWireRecordsAndNoInternalTypes() {
        Set<JavaClass> shown = new HashSet<>();
        addWithSignatures(ALL.get(Coordinator.class), shown);

        assertThat(shown)
                .contains(ALL.get(Guard.class), ALL.get(Lease.Loss.class), ALL.get(ServiceInstance.class))
                .extracting(JavaClass::getName)
                .noneMatch(name -> name.startsWith("io.quorate.protocol.") || name.startsWith("io.quorate.recipe."));
    }

    private static void addWithSignatures(JavaClass type, Set<JavaClass> shown) {
        if (!type.getName().startsWith("io.quorate.") || !shown.add(type)) {
            return;
        }
        type.getAllRawInterfaces().forEach(parent -> addWithSignatures(parent, shown));
        type.getRawSuperclass().ifPresent(parent -> addWithSignatures(parent, shown));
        for (JavaMember member : type.getMembers()) {
            if (member.getModifiers().contains(JavaModifier.PUBLIC)) {
                member.getAllInvolvedRawTypes().forEach(used -> addWithSignatures(used, shown));
            }
        }
    }
}
