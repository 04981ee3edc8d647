/** The trash, from which deleted content and saved queries can be restored. */
@NullMarked
package dev.weir.web.trash;

import org.jspecify.annotations.NullMarked;
