/** Execution of parsed commands: DDL, access control and SHOW. */
@NullMarked
package dev.weir.engine.command;

import org.jspecify.annotations.NullMarked;
