/**
 * The validating admission webhook, which reports at {@code kubectl apply} the errors that
 * reconciliation would report later. Contains its server, its certificate handling and the checks
 * it shares with the reconcilers.
 */
@NullMarked
package dev.weir.operator.admission;

import org.jspecify.annotations.NullMarked;
