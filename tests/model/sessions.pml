/*
 * Session confirmation and expiry: one session, its client, the client's server, and three voters.
 * Time, leader changes, restarts and cuts are unbounded. All timers count down to 0, and no step
 * has to happen before the next unit of time, so every server and link may pause for any time.
 *
 * With CLIENTS=0 the session is only touched, and the model counts the time until it ends.
 *
 * A packet from the leader to a voter arrives at once, or never because the link is cut; see the README.
 */
#include "common.pml"

#define T      3              /* the session timeout */
#define G      1              /* the grace that the leader adds */
#define M      1              /* the margin, and the longest delay from server to client */
#define FULL   (T + G)
#define BELIEF (2 * T / 3)    /* a stock client's read timeout */

hidden byte oneOwner = true;       /* the client never believes in its lock once the expiry has taken effect */
hidden byte boundedExpiry = true;  /* an untouched session ends within 2 * FULL under leaders with a quorum */

/* Planted faults with the property that each breaks, and goals. The script reads this list. */
mtype = {
  /* search CLIENTS=1 */
  SEND_UNCONFIRMED,     /* oneOwner: the server answers pings without confirmation */
  SEND_WHILE_IDLE,      /* oneOwner: the server withholds only while a request is unconfirmed */
  NO_MARGIN,            /* oneOwner: the server leaves no margin for the way to the client */
  CONFIRM_RECEIPT,      /* oneOwner: RENEWED confirms the time of its own arrival */
  LATE_RENEWED,         /* oneOwner: the server accepts RENEWED after the confirmed time has run out */
  GRANT_UNCONFIRMED,    /* oneOwner: the reply that gives a client its lock is sent as if it still owned nothing */
  EXPIRY_UNAPPLIED,     /* oneOwner: a late RENEWED counts although it has overtaken the txn of the expiry */
  RENEW_ALONE,          /* oneOwner: the leader sends RENEWED without a quorum */
  RENEW_UNSHARED,       /* oneOwner: the leader sends no EXPIRIES before its ping */
  ADMIT_UNCONFIRMED,    /* oneOwner: a session resumes before its txn is committed */
  ADMIT_UNSHARED,       /* oneOwner: the leader sends no EXPIRIES before that txn */
  ONE_TABLE,            /* oneOwner: a new leader continues a table without a quorum of tables */
  OLDEST_TABLE,         /* oneOwner: a new leader continues the oldest table */
  KEEP_TABLE,           /* oneOwner: a voter keeps its table when it acknowledges NEWLEADER */
  RENEWED,              /* goal: RENEWED lets the server send again */
  REVIVED,              /* goal: a late RENEWED confirms a client that owns nothing */
  EXPIRED_WHILE_OPEN,   /* goal: the expiry takes effect while the connection is open */
  TWO_LEADERS,          /* goal: a deposed leader expires the session while the client rightly believes */
  EXPIRED_BY_SUCCESSOR, /* goal: an expiry takes effect only under a later leader */

  /* search CLIENTS=0 */
  ALWAYS_FULL,          /* boundedExpiry: each election restarts the timeout */
  RESTART_AGAIN,        /* boundedExpiry: the table does not record that the timeout was restarted */
  LONGEST_WAIT          /* goal: an untouched session lasts exactly as long as the bound */
}

/* ---- the voters ---- */

/* An election renames the voters, which makes use of their symmetry: 0 is always the latest leader, and 1 its first
   follower. Only 2 can be in an older epoch, where it may still lead, but has no followers. */
#define LATEST 0

mtype:role = { LOOKING, LEADING, SYNCHRONIZED, UP_TO_DATE }
mtype:role role[3] = LOOKING;
bool inLatestEpoch[3];    /* on disk */
bool hasExpiry[3];        /* on disk: the txn that ends the session */
byte expiresIn[3];        /* at a leader */

/* The table of expiry times, in memory. */
byte version[3];          /* the rank of (epoch, sequence) among the three tables; 0 without a table */
byte remaining[3];        /* the expiry time minus the time of the leader's last quorum contact */
bool restarted[3];        /* an election has restarted the timeout since the last touch */

bool expired;             /* the expiry has taken effect */
byte waited;              /* the time under leaders since the last touch */

#define follows(f)     (role[f] == SYNCHRONIZED || role[f] == UP_TO_DATE)
#define answersPing(l) (l == LATEST && (role[1] == UP_TO_DATE || role[2] == UP_TO_DATE))

/* ---- the client and its server, which may be a leader, a follower or an observer ---- */

mtype:state = { CLOSED, CONNECTING, PROPOSED, OPEN }
mtype:state connection = CLOSED;
byte belief;              /* for how long the client may still believe in its lock */

bool owns;                /* its server has applied the txn of its lock. Until then, messages cause no belief */

/* A past time is kept as what remains of T + G after it. */
byte confirmed;
byte renewed[2];          /* for each RENEWED in flight, the arrival of the reported request; 0 if there is none */
bool afterExpiry[2];      /* that RENEWED names a txn that ends this session */

/* ---- tables ---- */

inline setTable(x, newVersion, newRemaining, isRestarted) {
  version[x] = newVersion;
  remaining[x] = newRemaining;
  restarted[x] = isRestarted
}

#define NEWEST 4
#define below(a, b) (0 < version[a] && version[a] < version[b])
hidden byte rank[3];
inline rankVersions() {
  eachVoter { rank[v] = (version[v] > 0) + below(0, v) + below(1, v) + below(2, v) }
  eachVoter { version[v] = rank[v] }
  skip   /* a d_step cannot end with a loop */
}

inline dropTable(x) {
  setTable(x, 0, 0, false);
  rankVersions()
}

inline sendExpiries() {
  version[LATEST] = NEWEST;
  eachVoter { if :: role[v] == UP_TO_DATE -> setTable(v, NEWEST, remaining[LATEST], restarted[LATEST]) :: else fi }
  rankVersions()
}

inline heartbeat() {
  remaining[LATEST] = expiresIn[LATEST];
  sendExpiries()
}

/* A touch after the decision to expire is ignored. */
inline touch(isShared) {
  if
  :: !hasExpiry[me] ->
     expiresIn[me] = FULL;
     setTable(me, version[me], FULL, false);
     waited = 0;
     if :: me == LATEST && isShared -> sendExpiries() :: else fi
  :: else
  fi
}

/* ---- Zab, as far as sessions need it; zab.pml checks the rest ---- */

#define acknowledged(x) (hasExpiry[x] && inLatestEpoch[x])
inline commit() {
  expired = expired || acknowledged(0) + acknowledged(1) + acknowledged(2) >= 2;
  reach(EXPIRED_WHILE_OPEN, expired && connection == OPEN);
  require(oneOwner, !expired || belief == 0)
}

inline endLatestEpoch() {
  eachVoter { role[v] = (follows(v) -> LOOKING : role[v]) }
  connection = (connection == PROPOSED -> CLOSED : connection)   /* the handshake must begin again */
}

inline leave(x) {
  if :: x == LATEST -> endLatestEpoch() :: else fi;
  role[x] = LOOKING;
  expiresIn[x] = 0
}

/* Up to the acknowledgement of NEWLEADER. */
inline synchronize(f) {
  leave(f);
  role[f] = SYNCHRONIZED;
  inLatestEpoch[f] = true;
  hasExpiry[f] = hasExpiry[LATEST];
  if :: !planted(KEEP_TABLE) -> dropTable(f) :: else fi
}

hidden byte swapped;
#define swapIn(array, a, b) swapped = array[a]; array[a] = array[b]; array[b] = swapped
inline rename(a, b) {
  swapIn(role, a, b); swapIn(inLatestEpoch, a, b); swapIn(hasExpiry, a, b); swapIn(expiresIn, a, b);
  swapIn(version, a, b); swapIn(remaining, a, b); swapIn(restarted, a, b)
}

/* Discovery and synchronization are one step. The leader gets the tables of the followers that join in time. */
#define history(x) (2 * inLatestEpoch[x] + hasExpiry[x])
hidden byte tables, chosen;
inline elect(f, followers, restarts) {
  endLatestEpoch();
  rename(me, 0);
  if :: f == 0 -> rename(me, 1) :: else -> rename(f, 1) fi;
  tables = 0;
  for (v : 0 .. followers) {
    if
    :: version[v] > 0 ->
       chosen = (tables == 0 || (planted(OLDEST_TABLE) -> below(v, chosen) : below(chosen, v)) -> v : chosen);
       tables++
    :: else
    fi
  }
  if
  :: tables < (planted(ONE_TABLE) -> 1 : 2) -> setTable(LATEST, NEWEST, FULL, false); waited = 0
  :: else ->
     if
     :: planted(ALWAYS_FULL) || restarts && !restarted[chosen] ->
        setTable(LATEST, NEWEST, FULL, !planted(RESTART_AGAIN))
     :: else -> setTable(LATEST, NEWEST, remaining[chosen], restarted[chosen])
     fi
  fi;
  role[LATEST] = LEADING;
  expiresIn[LATEST] = remaining[LATEST];
  inLatestEpoch[LATEST] = true;
  inLatestEpoch[2] = false;
  synchronize(1);
  if :: followers == 2 -> synchronize(2) :: else fi;
  rankVersions();
  reach(EXPIRED_BY_SUCCESSOR, hasExpiry[LATEST] && !expired);
  commit()
}

#define leads (role[me] == LEADING)

active [3] proctype Voter() {
  byte elector, followers;
  bool restarts;
  do
  /* At any time: a cut, silence or a handover; a restart; an election, which one follower or both join. */
  :: d_step { role[me] != LOOKING -> leave(me) }
  :: d_step { leave(me); dropTable(me) }
  :: atomic {
       if
       :: history(me) >= history(next) -> elector = next
       :: history(me) >= history(previous) -> elector = previous
       fi;
       if :: followers = 1 :: followers = 2 fi;
       if :: restarts = false :: restarts = true fi;
       d_step { elect(elector, followers, restarts); elector = 0; followers = 0; restarts = false }
     }

  :: d_step { role[LATEST] == LEADING && role[me] == LOOKING -> synchronize(me); commit() }
  :: d_step { role[me] == SYNCHRONIZED -> role[me] = UP_TO_DATE; sendExpiries() }

  :: d_step { leads && answersPing(me) -> heartbeat() }
  :: d_step { leads && expiresIn[me] == 0 && !hasExpiry[me] ->
       eachVoter { hasExpiry[v] = hasExpiry[v] || v == me || me == LATEST && follows(v) }
       reach(TWO_LEADERS, me != LATEST && belief > 0);
       commit()
     }

  /* RENEW. In the worst case it takes no time, as the confirmed time is then the latest. The answer may be lost. */
  :: d_step { leads -> touch(true) }
  :: d_step { leads && connection == OPEN && renewed[1] == 0 && (answersPing(me) || planted(RENEW_ALONE)) ->
       touch(!planted(RENEW_UNSHARED));
       afterExpiry[renewed[0] > 0] = hasExpiry[me] && !owns;
       renewed[renewed[0] > 0] = FULL
     }

  /* The txn for a connect request. A follower acknowledges it before UPTODATE, too. */
  :: d_step { leads && me == LATEST && connection == CONNECTING && !hasExpiry[me] ->
       touch(!planted(ADMIT_UNSHARED));
       connection = PROPOSED;
       confirmed = FULL
     }
  :: d_step { leads && me == LATEST && connection == PROPOSED &&
              (follows(1) || follows(2) || planted(ADMIT_UNCONFIRMED)) ->
       connection = OPEN
     }
  od
}

inline removeRenewed() {
  afterExpiry[0] = afterExpiry[1];
  afterExpiry[1] = false;
  renewed[0] = renewed[1];
  renewed[1] = 0
}

inline close(state) {
  connection = state;
  confirmed = 0;
  afterExpiry[0] = false;
  afterExpiry[1] = false;
  renewed[0] = 0;
  renewed[1] = 0
}

#define maySend (BELIEF <= confirmed - M || planted(NO_MARGIN) && BELIEF <= confirmed || \
                 confirmed > M && (planted(SEND_UNCONFIRMED) || planted(SEND_WHILE_IDLE) && renewed[0] == 0))

/* The client may send a request at any time, or never, and need not notice that its connection is closed. */
active [CLIENTS] proctype Server() {
  do
  :: d_step { close(CONNECTING); belief = 0 }   /* the client turns to any server */
  :: d_step { renewed[0] > 0 -> removeRenewed() }
  :: d_step { renewed[0] > 0 ->
       if
       :: confirmed > M || planted(LATE_RENEWED) || !owns && (!afterExpiry[0] || planted(EXPIRY_UNAPPLIED)) ->
          reach(REVIVED, confirmed <= M);
          reach(RENEWED, BELIEF > confirmed - M && BELIEF <= renewed[0] - M);
          confirmed = (planted(CONFIRM_RECEIPT) -> FULL : renewed[0]);
          removeRenewed()
       :: else -> if :: owns -> close(CLOSED) :: else -> removeRenewed() fi
       fi
     }
  /* The server may be behind by any time, so it may apply this txn even after the expiry. */
  :: d_step { !owns -> owns = true; belief = (planted(GRANT_UNCONFIRMED) -> M + BELIEF : 0); commit() }
  /* Anything for the client: the connect response, a reply, a watch event. */
  :: d_step { connection == OPEN && owns && maySend -> belief = M + BELIEF; commit() }
  od
}

#define countDown(timer) timer = timer - (timer > 0)
inline tick() {
  eachVoter { countDown(expiresIn[v]) }
  countDown(belief);
  countDown(confirmed);
  countDown(renewed[0]);
  countDown(renewed[1]);
  if :: renewed[0] == 0 -> removeRenewed() :: else fi
}

active proctype Clock() {
  do
  :: d_step { tick() }
  /* Time under a leader: it runs and has a quorum, so it sends heartbeats, and closes a session that is due. */
  :: d_step { CLIENTS == 0 && role[LATEST] == LEADING && answersPing(LATEST) && expiresIn[LATEST] > 0 && !expired ->
       tick();
       heartbeat();
       waited++;
       reach(LONGEST_WAIT, waited == 2 * FULL);
       require(boundedExpiry, waited <= 2 * FULL)
     }
  od
}
