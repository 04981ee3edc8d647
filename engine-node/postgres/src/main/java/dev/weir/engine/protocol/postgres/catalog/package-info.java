/**
 * PostgreSQL's system catalog and system functions, from which clients discover tables. Start at
 * {@link dev.weir.engine.protocol.postgres.catalog.SystemCatalog}.
 */
@NullMarked
package dev.weir.engine.protocol.postgres.catalog;

import org.jspecify.annotations.NullMarked;
