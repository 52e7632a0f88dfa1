/// What each client costs this server, and the order in which the replica therefore takes their requests.
@NullMarked
package io.quorate.transport.accounts;

import org.jspecify.annotations.NullMarked;
