/** The stored definition and status of dynamic tables, which gateways write and web reads. */
@NullMarked
package dev.weir.contracts.dynamic;

import org.jspecify.annotations.NullMarked;
