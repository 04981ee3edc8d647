/**
 * The MetaService gRPC API, which covers everything in a meta node except the Iceberg REST catalog.
 */
@NullMarked
package dev.weir.meta.service;

import org.jspecify.annotations.NullMarked;
