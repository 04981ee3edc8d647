/**
 * Transactions and temporary tables. Their state is in the meta service; this package presents it
 * to statements as an Iceberg catalog, and runs BEGIN, COMMIT and ROLLBACK.
 */
@NullMarked
package dev.weir.engine.transaction;

import org.jspecify.annotations.NullMarked;
