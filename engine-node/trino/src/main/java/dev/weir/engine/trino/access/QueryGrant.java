package dev.weir.engine.trino.access;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The operations that one query may perform on Trino. Its encrypted form is the query's user name.
 *
 * @param monitor whether the query may read the list of nodes
 * @param sessionProperties the names of the session properties that the gateway sets
 */
record QueryGrant(boolean monitor, Set<String> sessionProperties, List<Table> tables) {
  /** A table that the query may read, subject to a policy. */
  record Table(TrinoName name, TrinoPolicy policy) {}

  Optional<TrinoPolicy> find(TrinoName name) {
    return tables.stream().filter(table -> table.name().equals(name)).map(Table::policy).findAny();
  }
}
