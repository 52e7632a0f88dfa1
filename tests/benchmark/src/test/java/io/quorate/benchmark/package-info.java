/// Tests of the summary, the pages and the result file.
@NullMarked
package io.quorate.benchmark;

import org.jspecify.annotations.NullMarked;
