/// The build step that lets the client run on Java 11. See `docs/decisions/java-options.md`.
@NullMarked
package io.quorate.backport;

import org.jspecify.annotations.NullMarked;
