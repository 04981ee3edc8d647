package dev.weir.engine.dialect;

import dev.weir.contracts.query.SqlDialect;
import dev.weir.sql.EditedText.Edit;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Maps PostgreSQL's names of the catalog and the default namespace to Weir's: {@code
 * postgres.public.t} is {@code "default".t}. Only the start of a dotted name is mapped, so {@code
 * weir.public.t} names a real namespace {@code public}. Stateless.
 */
final class CatalogNames {
  private CatalogNames() {}

  /** Returns the edits for the dotted names among the tokens, in order. */
  static List<Edit> map(TokenSpan tokens) {
    List<Edit> edits = new ArrayList<>();
    for (int i = 0; i < tokens.size(); i++) {
      if (!isQualifier(tokens, i) || tokens.is(i - 1, ".")) {
        continue;
      }
      Token namespace = tokens.get(i);
      if (namespace.folded().equals(SqlDialect.POSTGRES_DATABASE) && isQualifier(tokens, i + 2)) {
        // The space separates a keyword from the name that followed a quoted catalog name.
        edits.add(new Edit(namespace.start(), tokens.get(i + 1).end(), " "));
        namespace = tokens.get(i + 2);
      }
      Edit edit = mapNamespace(namespace);
      if (edit != null) {
        edits.add(edit);
      }
    }
    return edits;
  }

  /** Returns the edit for the first level of a namespace; null if the name stays. */
  static @Nullable Edit mapNamespace(Token name) {
    String mapped = SqlDialect.POSTGRESQL.namespaceOf(name.folded());
    return mapped.equals(name.folded()) ? null : new Edit(name, SqlText.name(mapped));
  }

  private static boolean isQualifier(TokenSpan tokens, int index) {
    return tokens.at(index).isName() && tokens.is(index + 1, ".");
  }
}
