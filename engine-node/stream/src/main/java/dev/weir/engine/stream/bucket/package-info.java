/** The source that loads each new file under a prefix of the object store once. */
@NullMarked
package dev.weir.engine.stream.bucket;

import org.jspecify.annotations.NullMarked;
