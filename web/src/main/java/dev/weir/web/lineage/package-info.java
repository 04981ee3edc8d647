/** Table lineage and usage tracking. */
@NullMarked
package dev.weir.web.lineage;

import org.jspecify.annotations.NullMarked;
