package dev.weir.engine.write.dml;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.write.source.DuplicateKey;
import dev.weir.engine.write.table.Isolation;
import java.util.List;
import org.apache.iceberg.Table;
import org.jspecify.annotations.Nullable;

/**
 * An upsert that finds its conflicts by a UNIQUE constraint, or whose rows get generated values.
 * Such rows cannot simply replace the rows with their primary key, so the statement runs like a
 * MERGE. Immutable.
 */
record MatchingUpsert(UpsertStatement statement) implements RowChanges {
  @Override
  public ComposedSql query() {
    return statement.query();
  }

  @Override
  public boolean writesRows() {
    return true;
  }

  @Override
  public boolean changesKey() {
    return true;
  }

  @Override
  public Isolation isolation(Table table, long references) {
    int generated =
        statement.conflict().assignments().isEmpty() ? statement.targets().keys().size() : 1;
    return Isolation.of(references > generated);
  }

  @Override
  public List<@Nullable String> changedColumns() {
    return ChangeStatement.changedColumns(statement.layout(), true);
  }

  @Override
  public WeirException changedTwice(DuplicateKey key) {
    return new WeirException(
        ErrorCode.UNIQUE_VIOLATION,
        "ON CONFLICT would update the row with " + key + " twice",
        "Nothing was written. Remove the duplicate rows from the input.");
  }
}
