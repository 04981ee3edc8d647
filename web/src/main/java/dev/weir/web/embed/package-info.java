/** Embedding of dashboards in other sites through guest tokens. */
@NullMarked
package dev.weir.web.embed;

import org.jspecify.annotations.NullMarked;
