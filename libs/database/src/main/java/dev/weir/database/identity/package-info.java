/** The keys and names that identify content. */
@NullMarked
package dev.weir.database.identity;

import org.jspecify.annotations.NullMarked;
