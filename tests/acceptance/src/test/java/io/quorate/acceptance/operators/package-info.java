/// What operators and their programs ask of servers: the words of four letters and the pages.
///
/// Relies on {@link io.quorate.acceptance.harness}. Apache's servers in the same situation say what an answer looks
/// like; where ours differ on purpose, {@link io.quorate.acceptance.operators.AnswersTest} says why.
@NullMarked
package io.quorate.acceptance.operators;

import org.jspecify.annotations.NullMarked;
