/** The sample data that an empty warehouse offers. */
@NullMarked
package dev.weir.web.sample;

import org.jspecify.annotations.NullMarked;
