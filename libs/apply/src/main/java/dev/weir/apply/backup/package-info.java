/** The scheduling, status and metrics of Backups, shared by the operator and standalone mode. */
@NullMarked
package dev.weir.apply.backup;

import org.jspecify.annotations.NullMarked;
