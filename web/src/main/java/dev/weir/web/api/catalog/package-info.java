/** Request and response types for the catalog and connections. */
@NullMarked
package dev.weir.web.api.catalog;

import org.jspecify.annotations.NullMarked;
