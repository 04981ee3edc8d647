/** Catalog browsing: tables, views and their Iceberg metadata. */
@NullMarked
package dev.weir.web.catalog;

import org.jspecify.annotations.NullMarked;
