/** The records of the resources that manage tables, roles, content, connections and streams. */
@NullMarked
package dev.weir.contracts.owner;

import org.jspecify.annotations.NullMarked;
