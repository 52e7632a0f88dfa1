/// `quorate init`: writes the configurations and certificates of a new ensemble, and later those of further hosts and
/// clients. It contacts no host, and replaces nothing but certificates. Only its user can read what it writes.
@NullMarked
package io.quorate.init;

import org.jspecify.annotations.NullMarked;
