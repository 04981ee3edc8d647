package dev.weir.contracts.error;

import java.util.List;

/** The kinds of {@link Warning}. Their names are part of the REST API. */
public enum WarningCode {
  /** A computed value was rounded, or may be. Such a result is not cached. */
  ROUNDED_VALUE,
  /** The result may differ from PostgreSQL's, or from the meaning of a declared type. */
  SEMANTIC_DIFFERENCE,
  /** A value may change when it is read from its source or sent to the client. */
  LOSSY_CONVERSION,
  /** A file of a load may be misread. */
  INPUT_FILE,
  /** The statement, or a part of it, has no effect. */
  NO_EFFECT,
  /** The statement has an effect that it does not state. */
  SIDE_EFFECT,
  /** A part of the statement's work or output is missing or unconfirmed. */
  INCOMPLETE,
  /** A view, role, model or other object that depends on the changed one may no longer work. */
  BROKEN_DEPENDENT,
  /** A resource declares the changed object, so the change will be reverted. */
  MANAGED_OBJECT,
  /** A budget of the caller is nearly or completely used. */
  BUDGET,
  /** The reason for which a queued statement waits. */
  QUEUED,
  /** A warning of a Trino cluster. */
  TRINO,
  /** Replaces the warnings that exceed a statement's limit. */
  TOO_MANY_WARNINGS;

  public Warning of(String message) {
    return new Warning(this, message);
  }

  public List<Warning> ofEach(List<String> messages) {
    return messages.stream().map(this::of).toList();
  }
}
