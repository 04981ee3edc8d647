/** The objects that install the operator, equivalent to the Helm chart. */
@NullMarked
package dev.weir.operator.install;

import org.jspecify.annotations.NullMarked;
