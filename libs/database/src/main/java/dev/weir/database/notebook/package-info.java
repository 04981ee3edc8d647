/** Repositories for notebooks. */
@NullMarked
package dev.weir.database.notebook;

import org.jspecify.annotations.NullMarked;
