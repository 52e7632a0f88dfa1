/// Reads the JSON replies of other servers.
@NullMarked
package io.quorate.admin.json;

import org.jspecify.annotations.NullMarked;
