/// Clients for the soak and for migrations. Each checks the replies that it gets, and keeps a state of bounded size.
///
/// No check depends on the speed of the machine: a stall may end sessions and leases, but cannot fail a check.
@NullMarked
package io.quorate.acceptance.load;

import org.jspecify.annotations.NullMarked;
