/** Parses single numbers, dates and times in their common notations. */
@NullMarked
package dev.weir.formats.value;

import org.jspecify.annotations.NullMarked;
