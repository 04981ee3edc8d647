/** The JSON mappers that all components share. */
@NullMarked
package dev.weir.contracts.json;

import org.jspecify.annotations.NullMarked;
