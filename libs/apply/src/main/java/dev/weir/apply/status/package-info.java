/** The outcome of applying a resource, and its translation to the resource's conditions. */
@NullMarked
package dev.weir.apply.status;

import org.jspecify.annotations.NullMarked;
