/**
 * The names and addresses of a Warehouse's components, and the credentials with which the operator
 * calls them.
 */
@NullMarked
package dev.weir.operator.component;

import org.jspecify.annotations.NullMarked;
