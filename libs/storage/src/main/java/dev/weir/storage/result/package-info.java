/** Query results that outlive the process that produced them. */
@NullMarked
package dev.weir.storage.result;

import org.jspecify.annotations.NullMarked;
