/** The errors that cross component boundaries. */
@NullMarked
package dev.weir.contracts.error;

import org.jspecify.annotations.NullMarked;
