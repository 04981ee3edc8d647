/**
 * Support for SQL that the web component generates. Identifiers are quoted; values are always
 * passed as parameters.
 */
@NullMarked
package dev.weir.web.sql;

import org.jspecify.annotations.NullMarked;
