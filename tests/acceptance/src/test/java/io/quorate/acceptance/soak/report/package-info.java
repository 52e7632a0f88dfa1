/// What the soak measures over time, and the verdict on it.
@NullMarked
package io.quorate.acceptance.soak.report;

import org.jspecify.annotations.NullMarked;
