/** Certificate issuance, CA rotation and hot replacement of serving certificates. */
@NullMarked
package dev.weir.operator.tls;

import org.jspecify.annotations.NullMarked;
