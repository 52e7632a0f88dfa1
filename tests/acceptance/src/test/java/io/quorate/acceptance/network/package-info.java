/// A real network for the servers of a test: hosts with names, a router that drops packets, and name servers.
///
/// All of it is in Linux namespaces that have no link to the machine's network, and that end with their processes.
@NullMarked
package io.quorate.acceptance.network;

import org.jspecify.annotations.NullMarked;
