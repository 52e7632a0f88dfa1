/// The real ClickHouse as a client. It comes from the npm package `chdb`, which takes 550 MB, so only the long check
/// installs it.
@NullMarked
package io.quorate.acceptance.clickhouse;

import org.jspecify.annotations.NullMarked;
