/// Who may speak with a server, and who can listen: certificates, good ones and bad ones.
@NullMarked
package io.quorate.acceptance.secure;

import org.jspecify.annotations.NullMarked;
