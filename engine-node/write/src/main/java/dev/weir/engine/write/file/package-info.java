/** Staging, checking and publishing of data files and delete files. */
@NullMarked
package dev.weir.engine.write.file;

import org.jspecify.annotations.NullMarked;
