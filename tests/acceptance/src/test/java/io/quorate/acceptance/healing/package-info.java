/// Damaged files in ensembles under load: one server heals without help, and no acknowledged write is lost when
/// several are damaged. For the single fields of each file, see `DamageTest`.
@NullMarked
package io.quorate.acceptance.healing;

import org.jspecify.annotations.NullMarked;
