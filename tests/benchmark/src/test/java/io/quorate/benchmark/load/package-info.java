/// Tests of the load generator against {@link ScriptedServer}, a small server that can misbehave.
@NullMarked
package io.quorate.benchmark.load;

import org.jspecify.annotations.NullMarked;
