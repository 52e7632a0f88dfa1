/// What a distance does to bytes: how late they are, and that none is lost.
@NullMarked
package io.quorate.benchmark.distance;

import org.jspecify.annotations.NullMarked;
