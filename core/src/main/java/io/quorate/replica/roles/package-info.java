/// The `Replica` and its roles. The replica passes each event to the current role, which returns the next role.
///
/// | from | to | when |
/// | --- | --- | --- |
/// | - | `Looking` | the server starts |
/// | `Looking` | `Leading` | it is elected, designated by a reconfiguration or a handover, or permitted by the oracle
/// to lead alone |
/// | `Looking` | `Following` | another server leads; observers use this role too |
/// | `Looking` | `ReadOnly` | no leader is elected within the grace period, and read-only mode is enabled |
/// | `ReadOnly` | `Leading`, `Following` | as from `Looking`, whose election continues |
/// | `Leading` | `Looking` | the quorum is lost, the zxid counter is exhausted, or another leader is designated |
/// | `Following` | `Looking` | the link closes or times out, the histories differ, or another leader is designated |
@NullMarked
package io.quorate.replica.roles;

import org.jspecify.annotations.NullMarked;
