/// Tests of plans, of the status of an ensemble, and of the state file. The acceptance tests run whole migrations.
@NullMarked
package io.quorate.migrate;

import org.jspecify.annotations.NullMarked;
