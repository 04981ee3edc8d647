/**
 * Reconciles content resources (such as Tables and Dashboards) through a warehouse's REST API:
 * validate, resolve references, apply, compute the status. The operator and standalone mode use the
 * same classes.
 */
@NullMarked
package dev.weir.apply;

import org.jspecify.annotations.NullMarked;
