package dev.weir.engine.analyzer.command;

import dev.weir.engine.session.QueryContext;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** Names the object of a statement's audit log entry. */
@FunctionalInterface
public interface Audit {
  /** The statement is not audited. */
  Audit NONE = context -> null;

  /** Logs the statement's text. Not for a statement that may contain row values or a password. */
  Audit TEXT = context -> context.request().sql();

  /** Returns null if the statement is not audited. */
  @Nullable String object(QueryContext context);

  static Audit named(String type, String name) {
    return context -> type + " " + name;
  }

  static Audit table(TableIdentifier name) {
    return new OfRelation("Table", name, "");
  }

  /** Logs the qualified names of tables or views, followed by options such as PURGE. */
  record OfRelation(String type, List<TableIdentifier> names, String options) implements Audit {
    OfRelation(String type, TableIdentifier name, String options) {
      this(type, List.of(name), options);
    }

    @Override
    public String object(QueryContext context) {
      return names.stream()
          .map(name -> (name.hasNamespace() ? "" : context.defaultNamespace() + ".") + name)
          .collect(Collectors.joining(", ", type + " ", options));
    }
  }
}
