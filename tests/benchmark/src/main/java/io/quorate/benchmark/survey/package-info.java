/// Measures the cost of each feature briefly, on Quorate and on ZooKeeper in turns, to find the weak ones.
///
/// Each class named like {@link OperationFeatures} lists {@link Feature}s. A feature prepares its data in a
/// {@link Fixture}, and checks its own replies. {@link Survey} starts the servers and measures.
@NullMarked
package io.quorate.benchmark.survey;

import org.jspecify.annotations.NullMarked;
