/// What conditions and commands tell an operator: nothing about a healthy ensemble, and otherwise advice that works.
@NullMarked
package io.quorate.acceptance.diagnoses;

import org.jspecify.annotations.NullMarked;
