/** Expands {@code MODEL('name')} and {@code MEASURE(name)} into SQL over the model's tables. */
@NullMarked
package dev.weir.engine.analyzer.model;

import org.jspecify.annotations.NullMarked;
