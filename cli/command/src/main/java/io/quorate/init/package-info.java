/// `quorate init`: writes the configurations and certificates of a new ensemble, and later those of further hosts and
/// clients. It contacts no host, and replaces nothing but certificates. Only its user can read what it writes.
///
/// A renewal keeps keys and names, so old and new files work together and can be copied in any
/// order. Keys are PEM files without a password, which would only lie beside them. The super user
/// has a password even with TLS, as the console and HTTP take no certificates by default. There is
/// no file `initialize`: copied again after the loss of a disk, it would declare the loss harmless.
@NullMarked
package io.quorate.init;

import org.jspecify.annotations.NullMarked;
