package dev.weir.engine.analyzer.lineage;

import dev.weir.contracts.query.Derivation;
import dev.weir.engine.analyzer.resolve.Resolution;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What one statement is found to do with tables while it runs. Thread-safe. */
public final class StatementUse {
  private @Nullable Resolution read;
  private List<Derivation> made = List.of();
  private List<Derivation> views = List.of();

  private @Nullable String auditObject;

  /** Sets the object that the audit log shows for the statement; null: it is not audited. */
  public synchronized void auditAs(@Nullable String object) {
    auditObject = object;
  }

  /** As set by {@link #auditAs}. */
  public synchronized @Nullable String auditObject() {
    return auditObject;
  }

  /** It is a query that reads all of this. */
  public synchronized void reads(Resolution resolution) {
    read = resolution;
  }

  /**
   * It writes a table or makes a view. One that begins again says so again.
   *
   * @param behind what the views are made of that it reads
   */
  public synchronized void makes(Derivation derivation, List<Derivation> behind) {
    made = List.of(derivation);
    views = behind;
  }

  /** What it reads as a query; null for another statement. Asked once: it is large. */
  synchronized @Nullable Resolution takeRead() {
    Resolution taken = read;
    read = null;
    return taken;
  }

  synchronized List<Derivation> made() {
    return made;
  }

  synchronized List<Derivation> views() {
    return new ArrayList<>(views);
  }
}
