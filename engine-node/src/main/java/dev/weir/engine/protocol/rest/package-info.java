/** The REST API for SQL. */
@NullMarked
package dev.weir.engine.protocol.rest;

import org.jspecify.annotations.NullMarked;
