/** Request and response types for search. */
@NullMarked
package dev.weir.web.api.search;

import org.jspecify.annotations.NullMarked;
