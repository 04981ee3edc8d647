/** Reports the demand on each cluster to autoscalers: the operator and KEDA. */
@NullMarked
package dev.weir.engine.protocol.scaling;

import org.jspecify.annotations.NullMarked;
