/** The worker component, which wires the job handlers and the scheduler. */
@NullMarked
package dev.weir.worker;

import org.jspecify.annotations.NullMarked;
