/// The checks that find a server's {@link io.quorate.admin.conditions conditions}, with their thresholds and
/// sentences, and the thread that samples and logs them.
///
/// The console translates each `Sentence.of` here, so its text is one literal, with `%s` for every value.
@NullMarked
package io.quorate.runtime.conditions;

import org.jspecify.annotations.NullMarked;
