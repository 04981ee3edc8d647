package dev.weir.content.notebook;

import dev.weir.content.query.QuerySource;
import dev.weir.content.query.TableName;
import dev.weir.crds.notebook.CellStatement;
import dev.weir.sql.EditedText;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of a query as the source of a structured query. The compiler sees a table in a
 * placeholder namespace, which {@link #bind} replaces with the query. Pure functions.
 */
public final class ResultSource {
  private static final String PLACEHOLDER = "weir result";
  private static final String TABLE = "_result";

  private ResultSource() {}

  /** Returns the source to compile with. {@code alias} qualifies its columns. */
  public static QuerySource source(String alias) {
    return QuerySource.ofTable(new TableName(PLACEHOLDER, alias));
  }

  /** Makes a statement that was compiled for {@link #source} read the result of a query. */
  public static String bind(String compiledSql, String sourceSql) {
    TokenSpan tokens = TokenSpan.of(compiledSql);
    List<EditedText.Edit> edits = new ArrayList<>();
    for (int i = 0; i + 2 < tokens.size(); i++) {
      Token token = tokens.get(i);
      if (token.isNamed(PLACEHOLDER) && tokens.get(i + 1).isSymbol('.')) {
        edits.add(new EditedText.Edit(token.start(), tokens.get(i + 2).end(), SqlText.name(TABLE)));
      }
    }
    return CellStatement.withTable(EditedText.of(compiledSql, edits).text(), TABLE, sourceSql);
  }

  /** Returns a statement whose result columns are the fields of the source. */
  public static String fieldsSql(String sourceSql) {
    return CellStatement.withTable("SELECT * FROM " + SqlText.name(TABLE), TABLE, sourceSql);
  }
}
