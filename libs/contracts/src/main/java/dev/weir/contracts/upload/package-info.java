/** The interface that uploads, previews and loads files, and its options. */
@NullMarked
package dev.weir.contracts.upload;

import org.jspecify.annotations.NullMarked;
