/** INSERT, UPDATE, DELETE, MERGE and upserts. */
@NullMarked
package dev.weir.engine.write.dml;

import org.jspecify.annotations.NullMarked;
