/** Merges executions of INSERT … VALUES into statements over parameter rows. It does no I/O. */
@NullMarked
package dev.weir.engine.protocol.postgres.insert;

import org.jspecify.annotations.NullMarked;
