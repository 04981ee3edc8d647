/** The fields that expose a Warehouse's HTTP, Flight SQL and PostgreSQL endpoints. */
@NullMarked
package dev.weir.crds.warehouse.endpoint;

import org.jspecify.annotations.NullMarked;
