#!/usr/bin/env bash
# What docs/pictures/migration.svg shows: the test of a migration under load, with its board on this terminal. Needs a
# JDK 25 in JAVA_HOME, and kazoo in the system's Python.
#
#     docs/pictures/record.py docs/pictures/migration.svg 100x17 240 docs/pictures/migration.sh
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit 1
exec ./mvnw -q -B -pl tests/acceptance -am -Dtest=RollingMigrationTest -Dacceptance.processes=true \
  -Dsurefire.failIfNoSpecifiedTests=false -Dmigration.board="$(tty)" package >target/migration.log 2>&1
