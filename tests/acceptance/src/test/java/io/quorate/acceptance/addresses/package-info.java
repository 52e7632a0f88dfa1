/// Changes the addresses, ports and roles of servers while the ensemble serves clients.
///
/// `Change` lists the changes, and `MovingEnsemble` applies and checks them. A `Member` keeps the ports it was
/// started with; its `ServerSpec` has the current ones.
@NullMarked
package io.quorate.acceptance.addresses;

import org.jspecify.annotations.NullMarked;
