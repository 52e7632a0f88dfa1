package io.quorate.acceptance.harness;

import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// Provides one running ensemble of three servers as a parameter of type {@link Ensemble}. Tests must not stop its
/// servers, and must use a subtree of their own. The logs are kept until the next run.
///
/// The ensemble lives as long as JUnit's launcher session. Maven executes each class separately, so a narrower
/// scope would restart it for each class.
public final class SharedEnsemble implements ParameterResolver {
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(SharedEnsemble.class);

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Ensemble.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getStore(ExtensionContext.StoreScope.LAUNCHER_SESSION, NAMESPACE)
                .computeIfAbsent("ensemble", _ -> started(), Ensemble.class);
    }

    private static Ensemble started() {
        return new Ensemble(
                        Testbed.emptied(Archive.WORK_DIRECTORY.resolve("stage/shared")),
                        new Ensemble.Plan(Collections.nCopies(3, Flavor.underTest())),
                        Map.of(),
                        Ensemble.Network.DIRECT)
                .start();
    }
}
