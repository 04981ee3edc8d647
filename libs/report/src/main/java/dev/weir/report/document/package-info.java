/** Reports as files. */
@NullMarked
package dev.weir.report.document;

import org.jspecify.annotations.NullMarked;
