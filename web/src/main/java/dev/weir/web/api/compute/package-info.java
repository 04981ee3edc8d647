/** Request and response types for compute clusters. */
@NullMarked
package dev.weir.web.api.compute;

import org.jspecify.annotations.NullMarked;
