/** The interface through which the gateway reads the models that SQL refers to. */
@NullMarked
package dev.weir.contracts.model;

import org.jspecify.annotations.NullMarked;
