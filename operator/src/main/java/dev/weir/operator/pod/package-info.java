/**
 * Builds pod templates with uniform security settings, probes and shutdown behavior for all
 * components.
 */
@NullMarked
package dev.weir.operator.pod;

import org.jspecify.annotations.NullMarked;
