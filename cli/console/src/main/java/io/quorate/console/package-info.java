/// The web console: its pages, and the data that they request.
///
/// Znodes are read and changed in client sessions of the visitors ({@link VisitorSessions}), so authentication
/// and ACLs apply as for any client.
///
/// Note: other web pages can send requests here from a visitor's browser. Therefore
/// requests with a foreign host name are rejected, and changes need a header that other pages cannot set.
///
/// Without a plain client port, sessions use pairs of sockets: at the TLS port, every visitor would
/// get the server's identity. Changes need `console.changes`, so that by default the console adds
/// no risk to the admin port.
@NullMarked
package io.quorate.console;

import org.jspecify.annotations.NullMarked;
