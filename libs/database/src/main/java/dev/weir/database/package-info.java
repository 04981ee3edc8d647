/**
 * The metadata database, which stores the web app's own state. It never holds data that SQL queries
 * read.
 */
@NullMarked
package dev.weir.database;

import org.jspecify.annotations.NullMarked;
