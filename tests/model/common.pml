/* Shared by the models. The voters are 0, 1 and 2. */

#define me           (_pid % 3)
#define next         ((_pid + 1) % 3)
#define previous     ((_pid + 2) % 3)
#define NONE         3

/* The script sets VARIANT to one planted fault or one goal, and ONLY to the property that must then fail. */
#ifndef VARIANT
#define VARIANT 0
#endif
#define planted(fault) (VARIANT == fault)

/* Asserts through a variable, so that Spin names the property that fails. */
inline require(property, holds) {
  property = (holds);
#ifdef ONLY
  assert(ONLY)
#else
  assert(property)
#endif
}

/* A situation that the search must reach: otherwise the properties could hold because nothing happens. */
hidden byte goal = true;
inline reach(situation, holds) {
  require(goal, VARIANT != situation || !(holds))
}

/* Hidden variables are no part of the state, and are valid within one step only. */
hidden byte v;
#define eachVoter for (v : 0 .. 2)
