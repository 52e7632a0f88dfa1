/// HTTP for browsers, monitoring and scripts, with request and reply bodies of any length. A slow or
/// misbehaving client costs only its own connection. The package knows no routes.
@NullMarked
package io.quorate.transport.web;

import org.jspecify.annotations.NullMarked;
