/** The settings and credentials of Iceberg and Bucket connections. */
@NullMarked
package dev.weir.engine.federation.lake;

import org.jspecify.annotations.NullMarked;
