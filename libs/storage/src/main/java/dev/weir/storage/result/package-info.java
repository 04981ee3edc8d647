/** Results of queries that outlive the processes that made them. */
@NullMarked
package dev.weir.storage.result;

import org.jspecify.annotations.NullMarked;
