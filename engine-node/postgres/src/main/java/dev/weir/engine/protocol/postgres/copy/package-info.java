/** The statement and the data formats of COPY FROM STDIN and COPY TO STDOUT. */
@NullMarked
package dev.weir.engine.protocol.postgres.copy;

import org.jspecify.annotations.NullMarked;
