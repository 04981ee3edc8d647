/** The job execution loop: claiming, running, retrying and completing jobs. */
@NullMarked
package dev.weir.worker.run;

import org.jspecify.annotations.NullMarked;
