/// Real servers on the directories that operators leave when they empty, copy, clone, restore and grow ensembles.
@NullMarked
package io.quorate.acceptance.life;

import org.jspecify.annotations.NullMarked;
