/// Backups and restores of running servers, by the commands of the manual.
@NullMarked
package io.quorate.acceptance.backup;

import org.jspecify.annotations.NullMarked;
