/*
 * The roll call, for three voters of which any number may be emptied or set back to an older copy.
 * With LOSSES=1, an operator may also recover from any server, once.
 * An election and its synchronization are one step: zab.pml has their parts.
 */
#include "common.pml"

#define RECOVERS   (LOSSES == 1)
#define LAST_EPOCH (3 + RECOVERS)

hidden byte bestKept = true;  /* a leader begins with each committed txn that has always been on some disk */

mtype = {
  /* search LOSSES=3 */
  SKIP_ABSENT,     /* bestKept: a roll call ends with the answers of a majority */
  SUPPORT_ANY,     /* bestKept: a supporter votes for any history */
  ALL_VOTE_AGAIN,  /* bestKept: after a roll call, each server votes with its own history */
  SUPPORTED,       /* goal: a supporter elects an older copy that has a committed txn */
  ALL_EMPTY,       /* goal: the ensemble forms after all disks were emptied */

  /* search LOSSES=1 */
  STAYS_NEW,       /* bestKept: a server without a vote elects a recovered history that a quorum has continued */
  RECOVERED        /* goal: the survivor leads with an elector that knows of no other voter */
}

#define VOTING     0
#define ABSTAINING 1
#define SUPPORTING 2

/* A history is its epoch, and below it a bit for the txn of each epoch. So a better history is a larger number. */
#define EPOCH     (1 << (LAST_EPOCH + 1))
#define txnsOf(x) (history[x] % EPOCH)

byte history[3];
byte copy;         /* of any server */
byte state[3];
bool wasSetBack[3];
bool hasLeader[3];
byte answered[3];  /* a bit for each voter whose history this server has seen, at any time since its loss */
byte best[3];      /* the best of these histories */

byte epoch;
byte losses;
byte committed;
byte recovered;    /* the epoch of the recovery */

#define isNewRecovery (recovered > 0 && (history[me] / EPOCH == recovered || planted(STAYS_NEW)))
#define accepts(voter) (state[voter] == VOTING && history[me] >= history[voter] || \
    state[voter] == ABSTAINING && isNewRecovery || \
    state[voter] == SUPPORTING && (history[me] >= best[voter] || planted(SUPPORT_ANY)))

inline lose(left) {
  losses++;
  history[me] = left;
  wasSetBack[me] = planted(SUPPORTED);
  state[me] = ABSTAINING;
  hasLeader[me] = false;
  answered[me] = 1 << me;
  best[me] = history[me];
  committed = committed & (txnsOf(0) | txnsOf(1) | txnsOf(2))
}

inline hear(voter) {
  answered[me] = answered[me] | 1 << voter;
  best[me] = (history[voter] > best[me] -> history[voter] : best[me])
}

inline lead(voter) {
  require(bestKept, (txnsOf(me) & committed) == committed);
  reach(SUPPORTED, state[voter] == SUPPORTING && wasSetBack[me] && committed != 0);
  reach(ALL_EMPTY, epoch > 0 && history[0] + history[1] + history[2] == 0);
  reach(RECOVERED, recovered > 0 && state[voter] == ABSTAINING && answered[voter] == 1 << voter);
  epoch++;
  history[me] = epoch * EPOCH + txnsOf(me);
  history[voter] = history[me];
  state[voter] = VOTING;
  best[me] = 0;
  best[voter] = 0;
  eachVoter { hasLeader[v] = v == me || v == voter }
}

inline commit(voter) {
  history[me] = history[me] | 1 << epoch;
  history[voter] = history[me];
  committed = committed | txnsOf(me)
}

/* The operator accepts the loss of what the survivor lacks. The others learn of it before they vote again. */
inline recover() {
  epoch++;
  recovered = epoch;
  history[me] = epoch * EPOCH + txnsOf(me);
  committed = committed & txnsOf(me);
  eachVoter {
    state[v] = (v == me -> VOTING : ABSTAINING);
    hasLeader[v] = false;
    answered[v] = 1 << v;
    best[v] = history[v]
  }
}

#define mayLeadWith(voter) (epoch < LAST_EPOCH && state[me] == VOTING && accepts(voter))

active [3] proctype server() {
  do
  :: d_step { copy = history[me] }
  :: d_step { hasLeader[me] = false }
  :: d_step { losses < LOSSES -> lose(0) }
  :: d_step { losses < LOSSES -> lose(copy) }
  :: d_step { state[me] == ABSTAINING && !hasLeader[next] -> hear(next) }
  :: d_step { state[me] == ABSTAINING && !hasLeader[previous] -> hear(previous) }
  :: d_step {
       state[me] == ABSTAINING && (answered[me] == 7 || planted(SKIP_ABSENT) && answered[me] != 1 << me) ->
       state[me] = (history[me] == best[me] || planted(ALL_VOTE_AGAIN) -> VOTING : SUPPORTING);
       answered[me] = 0
     }
  :: d_step { RECOVERS && recovered == 0 && epoch < LAST_EPOCH -> recover(); skip }
  :: d_step { mayLeadWith(next) -> lead(next); skip }
  :: d_step { mayLeadWith(previous) -> lead(previous); skip }
  :: d_step { hasLeader[me] && hasLeader[next] -> commit(next) }
  od
}
