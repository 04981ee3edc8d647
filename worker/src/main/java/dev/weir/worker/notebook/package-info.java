/** Jobs that run notebooks and individual cells. */
@NullMarked
package dev.weir.worker.notebook;

import org.jspecify.annotations.NullMarked;
