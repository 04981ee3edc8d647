/** References from resources to other Kubernetes objects. */
@NullMarked
package dev.weir.crds.reference;

import org.jspecify.annotations.NullMarked;
