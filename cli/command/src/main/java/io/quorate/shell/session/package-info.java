/// What every command of the shell works with: the session with the ensemble, the arguments, where output goes,
/// and what was typed before.
///
/// Commands depend on this package, and it on none of them.
@NullMarked
package io.quorate.shell.session;

import org.jspecify.annotations.NullMarked;
