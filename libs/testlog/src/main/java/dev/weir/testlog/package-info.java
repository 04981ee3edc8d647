/** Records test results for the summary of {@code ./weir test}. */
@NullMarked
package dev.weir.testlog;

import org.jspecify.annotations.NullMarked;
