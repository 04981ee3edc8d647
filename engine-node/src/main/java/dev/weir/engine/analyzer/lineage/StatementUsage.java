package dev.weir.engine.analyzer.lineage;

import dev.weir.contracts.query.Derivation;
import dev.weir.engine.analyzer.resolve.Resolution;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the tables that one statement reads and writes while it runs. Thread-safe. */
public final class StatementUsage {
  private @Nullable Resolution read;
  private List<Derivation> writes = List.of();
  private List<Derivation> views = List.of();

  private @Nullable String auditObject;

  /**
   * Sets the name of the object, such as a table, that the statement's audit log entry refers to;
   * null if the statement is not audited.
   */
  public synchronized void auditAs(@Nullable String object) {
    auditObject = object;
  }

  /** Returns the object set by {@link #auditAs}. */
  public synchronized @Nullable String auditObject() {
    return auditObject;
  }

  /** Records the relations that a query reads. */
  public synchronized void recordReads(Resolution resolution) {
    read = resolution;
  }

  /**
   * Records that the statement writes a table or creates a view. A retry overwrites the earlier
   * record.
   *
   * @param viewLineage the lineage of the views that the statement reads
   */
  public synchronized void recordWrite(Derivation derivation, List<Derivation> viewLineage) {
    writes = List.of(derivation);
    views = viewLineage;
  }

  /**
   * Returns the resolved tables and views that the query read, or null if the statement is not a
   * query. Clears the field, because the value is large.
   */
  synchronized @Nullable Resolution takeRead() {
    Resolution taken = read;
    read = null;
    return taken;
  }

  synchronized List<Derivation> writes() {
    return writes;
  }

  synchronized List<Derivation> views() {
    return new ArrayList<>(views);
  }
}
