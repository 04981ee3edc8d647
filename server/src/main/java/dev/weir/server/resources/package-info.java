/** Resource storage and the reconciliation loop of standalone mode. */
@NullMarked
package dev.weir.server.resources;

import org.jspecify.annotations.NullMarked;
