/// Generates the tables of `docs/protocol.md` by trying each named feature of the protocol on both servers.
///
/// Each class lists and tries one kind of feature. `ProtocolTableTest` assembles the page and compares it with the
/// file. Do not edit the page: run the test with `-Dprotocol.write=true` and review the changes.
@NullMarked
package io.quorate.acceptance.protocol;

import org.jspecify.annotations.NullMarked;
