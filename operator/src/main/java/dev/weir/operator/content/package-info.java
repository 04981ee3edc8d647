/**
 * Applies content resources, such as Tables and Dashboards, to their Warehouse. Shares the apply
 * logic with standalone mode.
 */
@NullMarked
package dev.weir.operator.content;

import org.jspecify.annotations.NullMarked;
