/// SASL authentication with a shared password (DIGEST-MD5) or Kerberos (GSSAPI), between clients and servers
/// and among the servers of an ensemble. As in ZooKeeper, a process gets its credentials from a section of its
/// JAAS configuration: see {@link Login}.
///
/// {@link ClientExchange} and {@link ServerExchange} only evaluate tokens; the caller transports them. A Kerberos
/// exchange may read files and contact the KDC, so it must not run on an event loop.
///
/// Note that ACLs do not use the authenticated principal directly. {@link PrincipalNames} maps it to a user
/// name.
@NullMarked
package io.quorate.sasl;

import org.jspecify.annotations.NullMarked;
