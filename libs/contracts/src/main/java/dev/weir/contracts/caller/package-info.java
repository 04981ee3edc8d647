/** The principal of a request or job: its identity, roles, attributes and session. */
@NullMarked
package dev.weir.contracts.caller;

import org.jspecify.annotations.NullMarked;
