/// The shipped scripts in unusual conditions: folder names, locales, owners, and files from other editors.
@NullMarked
package io.quorate.acceptance.scripts;

import org.jspecify.annotations.NullMarked;
