/** Request and response types for lineage. */
@NullMarked
package dev.weir.web.api.lineage;

import org.jspecify.annotations.NullMarked;
