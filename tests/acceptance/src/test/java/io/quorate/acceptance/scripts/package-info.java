/// The scripts that people start, where people keep them: folders with any name, other settings of the system, files
/// from other editors.
///
/// Relies on {@link io.quorate.acceptance.harness}. What a script only hands to Maven or to a JVM is looked at with
/// stand-ins for both, so that it takes moments.
@NullMarked
package io.quorate.acceptance.scripts;

import org.jspecify.annotations.NullMarked;
