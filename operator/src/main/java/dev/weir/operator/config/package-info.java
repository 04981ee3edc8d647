/** The operator's configuration. */
@NullMarked
package dev.weir.operator.config;

import org.jspecify.annotations.NullMarked;
