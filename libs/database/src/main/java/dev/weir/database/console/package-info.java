/** Repositories for console tabs and saved queries. */
@NullMarked
package dev.weir.database.console;

import org.jspecify.annotations.NullMarked;
