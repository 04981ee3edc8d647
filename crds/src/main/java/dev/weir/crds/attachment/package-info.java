/** The rule by which a Warehouse accepts the resources that reference it. */
@NullMarked
package dev.weir.crds.attachment;

import org.jspecify.annotations.NullMarked;
