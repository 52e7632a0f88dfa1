/// What the servers report to each other: their software, their limits, and their backups.
@NullMarked
package io.quorate.replica.peers;

import org.jspecify.annotations.NullMarked;
