package dev.weir.engine.protocol.flight;

import dev.weir.contracts.caller.Caller;
import java.util.List;

/** Lists the objects visible to a caller, for Flight SQL metadata calls. Thread-safe. */
public interface RelationCatalog {

  /** Returns the namespaces visible to the caller, sorted. */
  List<String> namespaces(Caller caller);

  /** Returns the tables and views visible to the caller, sorted by namespace and name. */
  List<CatalogRelation> relations(Caller caller);
}
