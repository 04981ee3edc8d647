/** The streaming API, through which clients send upserts and deletes. */
@NullMarked
package dev.weir.contracts.rows;

import org.jspecify.annotations.NullMarked;
