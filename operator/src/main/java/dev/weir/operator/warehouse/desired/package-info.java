/**
 * Builds the desired Kubernetes objects of a Warehouse: workloads and their pod settings, Services,
 * Secrets and certificates.
 */
@NullMarked
package dev.weir.operator.warehouse.desired;

import org.jspecify.annotations.NullMarked;
