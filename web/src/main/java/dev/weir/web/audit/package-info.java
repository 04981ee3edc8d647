/** Read access to the audit log. */
@NullMarked
package dev.weir.web.audit;

import org.jspecify.annotations.NullMarked;
