/** Export jobs, which write complete query results to files. */
@NullMarked
package dev.weir.worker.export;

import org.jspecify.annotations.NullMarked;
