package dev.weir.contracts.model;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryRequest;

/** The models that SQL can read as {@code MODEL('name')}. Thread-safe. */
@FunctionalInterface
public interface ModelCatalog {
  /** The catalog of a gateway without a metadata DB. */
  ModelCatalog NONE =
      (request, name) -> {
        throw new WeirException(ErrorCode.RESOURCE_NOT_FOUND, "there is no model " + name);
      };

  /**
   * Loads the current version of a model for one statement.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, also if the model is not shared with the caller
   */
  SqlModel load(QueryRequest request, String name);
}
