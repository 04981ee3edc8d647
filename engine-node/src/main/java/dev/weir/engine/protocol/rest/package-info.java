/** The REST door for SQL. */
@NullMarked
package dev.weir.engine.protocol.rest;

import org.jspecify.annotations.NullMarked;
