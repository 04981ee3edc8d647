/**
 * Takes a statement from submission to result: result cache, admission queue, node selection and
 * execution.
 */
@NullMarked
package dev.weir.engine.gateway;

import org.jspecify.annotations.NullMarked;
