/// The conditions of a server: what needs an operator's attention, each with a sentence and what to do.
///
/// A server evaluates them in one place, a {@link io.quorate.admin.conditions.ConditionTracker}. `/health`, the
/// metrics, the word `cond`, and through it the commands and the console, only show that list.
///
/// Each check has its thresholds and sentences. The console translates each `Sentence.of` here, so
/// its text is one literal, with `%s` for every value.
///
/// A kind has one severity, so an alert rule needs no second label. `status` and `problems` of
/// `/health` keep their own rules, as load balancers depend on them. `cond` needs no whitelist,
/// except for its details: `mntr` is off by default, and silent without a leader. Only thresholds
/// that are a site's choice have keys.
@NullMarked
package io.quorate.admin.conditions;

import org.jspecify.annotations.NullMarked;
