/// The clients that work while a test injects faults. Each checks the replies that it gets.
///
/// `Ledger` is the checked writer and `CuratorContender` the lock client; add a new check there. `Writers` and
/// `Contenders` run several of one kind. `Load` runs all kinds, for the soak and for migrations, and keeps a state of
/// bounded size.
///
/// No check depends on the speed of the machine: a stall may end sessions and leases, but cannot fail a check.
@NullMarked
package io.quorate.acceptance.load;

import org.jspecify.annotations.NullMarked;
