/** Runs the statements that create, alter, maintain and drop the objects of the catalog. */
@NullMarked
package dev.weir.engine.command.ddl;

import org.jspecify.annotations.NullMarked;
