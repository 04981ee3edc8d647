/** The fields for a Warehouse's sign-in, internal certificates and credential rotation. */
@NullMarked
package dev.weir.crds.warehouse.security;

import org.jspecify.annotations.NullMarked;
