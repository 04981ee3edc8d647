/**
 * The task model that gateways and compute nodes share: statements, admission, placement and
 * totals.
 */
@NullMarked
package dev.weir.engine.task;

import org.jspecify.annotations.NullMarked;
