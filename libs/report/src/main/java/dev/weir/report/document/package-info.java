/** Generates report files from query results. */
@NullMarked
package dev.weir.report.document;

import org.jspecify.annotations.NullMarked;
