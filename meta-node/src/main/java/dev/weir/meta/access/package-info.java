/** Principals, tokens, roles and the policies that result from their grants. */
@NullMarked
package dev.weir.meta.access;

import org.jspecify.annotations.NullMarked;
