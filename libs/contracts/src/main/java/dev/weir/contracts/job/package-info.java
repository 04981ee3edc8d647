/** The payloads, progress and results of the jobs that run queries in the background. */
@NullMarked
package dev.weir.contracts.job;

import org.jspecify.annotations.NullMarked;
