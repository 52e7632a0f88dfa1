/// What the doctor finds in directories that our storage and Apache's classes have written and a
/// test has damaged, in configurations, and in servers that only answer words.
@NullMarked
package io.quorate.doctor;

import org.jspecify.annotations.NullMarked;
