/** The Report custom resource. */
@NullMarked
package dev.weir.crds.report;

import org.jspecify.annotations.NullMarked;
