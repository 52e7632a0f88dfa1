package io.quorate.acceptance.harness;

import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests that each have a {@link Testbed} of their own.
public abstract class OnTestbed {
    @RegisterExtension
    protected final Testbed testbed = new Testbed();
}
