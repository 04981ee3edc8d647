/** Repositories for the versions, ownership and trash of content. */
@NullMarked
package dev.weir.database.content;

import org.jspecify.annotations.NullMarked;
