/** Takes a statement from submission to result: authorization, admission and execution. */
@NullMarked
package dev.weir.engine.gateway;

import org.jspecify.annotations.NullMarked;
