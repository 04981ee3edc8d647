/** The gateway's side of the streaming API: authorizes batches, converts them and logs them. */
@NullMarked
package dev.weir.engine.stream.ingest;

import org.jspecify.annotations.NullMarked;
