/**
 * Weir's custom resources.
 *
 * <p>Specs and statuses are records. Their constructors accept null for omitted fields and
 * substitute the defaults, so an accessor returns null only if it is annotated {@code @Nullable}.
 * Lists and maps are unmodifiable and never null.
 */
@NullMarked
package dev.weir.crds;

import org.jspecify.annotations.NullMarked;
