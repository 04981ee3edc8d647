/** Commits: retries, verification and deduplication of resubmitted writes. */
@NullMarked
package dev.weir.engine.write.commit;

import org.jspecify.annotations.NullMarked;
