/** Validates resources in isolation: the schema, its CEL rules, and additional rules in Java. */
@NullMarked
package dev.weir.crds.validation;

import org.jspecify.annotations.NullMarked;
