/** Splits SQL scripts into statements and locates errors in them, for the CLI and the engine. */
@NullMarked
package dev.weir.contracts.script;

import org.jspecify.annotations.NullMarked;
