/** The metadata database: what the app itself remembers. Never a source of data for queries. */
@NullMarked
package dev.weir.database;

import org.jspecify.annotations.NullMarked;
