/** SQL as text: the lexer, quoting of identifiers and literals, and type names. */
@NullMarked
package dev.weir.sql;

import org.jspecify.annotations.NullMarked;
