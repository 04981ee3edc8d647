package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.protocol.postgres.session.PgDescription;
import dev.weir.engine.protocol.postgres.session.PgRequest;
import dev.weir.engine.protocol.postgres.session.StatementExecutor;
import dev.weir.engine.result.BatchSink;
import dev.weir.sql.TokenSpan;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * Runs {@code SELECT last_value, is_called FROM sequence}, which pg_dump sends, as SHOW SEQUENCE.
 * Thread-safe.
 */
record SequenceReads(StatementExecutor next, CatalogSource source) implements StatementExecutor {
  private static final int TOKENS_MAX = 9;
  private static final int NAME_INDEX = 5;

  @Override
  public Descriptor descriptor(PgRequest request) {
    return next.descriptor(request);
  }

  @Override
  public PgDescription describe(PgRequest request) {
    return next.describe(translate(request));
  }

  @Override
  public void execute(PgRequest request, BatchSink sink) throws IOException {
    next.execute(translate(request), sink);
  }

  private PgRequest translate(PgRequest request) {
    TokenSpan tokens = TokenSpan.of(request.sql(), 0, TOKENS_MAX);
    if (!tokens.is(0, "SELECT", "last_value", ",", "is_called", "FROM")) {
      return request;
    }
    TokenSpan name = tokens.from(NAME_INDEX);
    boolean sequence =
        (name.size() == 1 || (name.size() == 3 && name.is(1, ".")))
            && name.getLast().isName()
            && new SessionView(request.session(), source, Set.of(), null, false)
                .findRelation(name.text())
                .filter(entry -> entry.kind() == CatalogContents.SEQUENCE)
                .isPresent();
    return sequence
        ? new PgRequest(
            "SHOW SEQUENCE " + name.text(), List.of(), request.session(), request.onCancel())
        : request;
  }
}
