/**
 * Authorization on Trino: the credentials of a query, the translation of policies, and the access
 * decisions and the catalog that gateways serve to Trino.
 */
@NullMarked
package dev.weir.engine.trino.access;

import org.jspecify.annotations.NullMarked;
