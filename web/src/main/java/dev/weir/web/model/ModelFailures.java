package dev.weir.web.model;

import dev.weir.content.query.CompiledQuery;
import dev.weir.content.query.ModelStatements;
import dev.weir.content.query.QueryCompiler;
import dev.weir.content.query.QuerySource;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.crds.model.ModelJoin;
import java.util.Optional;

/** Explains the failure of a query on a model in terms of the model. */
public final class ModelFailures {
  private ModelFailures() {}

  /**
   * Returns the error to report. Its position is omitted, because the user did not write the SQL.
   */
  public static WeirException explain(
      QueryGateway gateway,
      QueryRequest failed,
      QuerySource source,
      CompiledQuery compiled,
      WeirException failure) {
    if (source.model() != null && failure.code() == ErrorCode.COLUMN_NOT_FOUND) {
      return new WeirException(
          failure.code(),
          "The model '"
              + source.model()
              + "' lacks a column that the query needs: "
              + failure.getMessage(),
          "The column may have been dropped or renamed. Correct the model or the chart.",
          failure);
    }
    if (failure.code() == ErrorCode.VALUE_ERROR) {
      // A statement can report its own reason only as the text of a failed cast.
      if (String.valueOf(failure.getMessage()).contains(QueryCompiler.GRID_TOO_LARGE)) {
        return new WeirException(
            ErrorCode.RESULT_TOO_LARGE,
            QueryCompiler.GRID_TOO_LARGE + ".",
            QueryCompiler.GRID_HINT,
            failure);
      }
      for (ModelJoin join : compiled.joins()) {
        QueryRequest count =
            ModelChecks.request(
                    failed.caller(), source, ModelStatements.duplicateKeys(source, join))
                .withCluster(failed.cluster());
        Optional<String> duplicates = ModelChecks.findDuplicateKeys(gateway, count, source, join);
        if (duplicates.isPresent()) {
          return new WeirException(
              failure.code(),
              "In the model '" + source.model() + "', " + duplicates.get() + ".",
              "Remove the duplicate rows or change the join. A column mask on the key has the same effect as duplicates.",
              failure);
        }
      }
    }
    return failure.position() == null
        ? failure
        : new WeirException(
            failure.code(), String.valueOf(failure.getMessage()), failure.hint(), failure);
  }
}
