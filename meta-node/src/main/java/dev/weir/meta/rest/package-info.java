/** The Iceberg REST catalog, implemented independently of any web framework. */
@NullMarked
package dev.weir.meta.rest;

import org.jspecify.annotations.NullMarked;
