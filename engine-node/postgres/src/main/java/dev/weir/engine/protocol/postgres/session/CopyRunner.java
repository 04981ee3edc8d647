package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.query.StatementEffect;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.load.upload.CopyStatement;
import dev.weir.engine.load.upload.Upload;
import dev.weir.engine.protocol.driver.UpdateCount;
import dev.weir.engine.protocol.postgres.copy.CopyCommand;
import dev.weir.engine.protocol.postgres.copy.CopyInput;
import dev.weir.engine.protocol.postgres.copy.CopyOptions;
import dev.weir.engine.protocol.postgres.copy.CopyStager;
import dev.weir.engine.protocol.postgres.copy.CopyWriter;
import dev.weir.engine.protocol.postgres.type.PgColumn;
import dev.weir.engine.protocol.postgres.wire.ClientChannel;
import dev.weir.engine.protocol.postgres.wire.MessageBuffer;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import dev.weir.engine.result.BatchSink;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;

/** Runs COPY FROM STDIN and COPY TO STDOUT for one session. Not thread-safe. */
final class CopyRunner {
  private final SessionState session;
  private final StatementExecutor executor;
  private final ClientChannel client;
  private final MessageBuffer out;
  private final Function<String, PgRequest> requests;
  private final RowSink.Drain drain;

  CopyRunner(
      SessionState session,
      ClientChannel client,
      MessageBuffer out,
      Function<String, PgRequest> requests,
      RowSink.Drain drain) {
    this.session = session;
    this.executor = session.services().executor();
    this.client = client;
    this.out = out;
    this.requests = requests;
    this.drain = drain;
  }

  /** Runs a COPY and returns the number of rows. */
  long run(CopyCommand command) throws IOException {
    return switch (command) {
      case CopyCommand.Out copy -> copyOut(copy);
      case CopyCommand.In copy -> copyIn(copy);
    };
  }

  private long copyOut(CopyCommand.Out copy) throws IOException {
    PgRequest query = requests.apply(copy.query());
    Descriptor statement =
        Refusals.recording(session, query.sql(), () -> executor.descriptor(query));
    if (statement.effect() != StatementEffect.READ_ONLY) {
      throw Refusals.recorded(
          session,
          query.sql(),
          new PgException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "COPY TO needs a query",
              "Copy a table or a SELECT."));
    }
    CopyWriter writer = new CopyWriter(copy.options(), session.timeZone());
    RowSink sink =
        new RowSink(
            out,
            drain,
            columns -> {
              copy.options().requireColumns(columns);
              respond('H', copy.options(), columns.size());
              writer.start(columns, out);
              return batch -> writer.rows(batch, columns);
            });
    executor.execute(query, sink);
    writer.end(out);
    out.message('c');
    return sink.rows();
  }

  private long copyIn(CopyCommand.In copy) throws IOException {
    List<PgColumn> columns = columnsOf(copy);
    copy.options().requireColumns(columns);
    respond('G', copy.options(), columns.size());
    client.send(out);
    CopyStager stager = session.services().stager();
    Upload upload =
        stager.stage(
            session.caller(),
            new CopyInput(client),
            new CopyStager.Content(copy.options(), columns, session.decoder()),
            client.cancellation());
    try {
      // The transfer may have outlasted the token.
      session.expireAuthentication();
      List<String> names = columns.stream().map(column -> SqlText.name(column.name())).toList();
      CopyStatement load = new CopyStatement(copy.table(), names, List.of("FORMAT 'parquet'"));
      UpdateCount count = new UpdateCount();
      executor.execute(requests.apply(load.from(upload.reference())), count);
      return count.rows();
    } finally {
      stager.discard(upload);
    }
  }

  /** Returns the table's columns in the order of the data. */
  private List<PgColumn> columnsOf(CopyCommand.In copy) throws IOException {
    List<PgColumn> all = new ArrayList<>();
    executor.execute(
        requests.apply("DESCRIBE " + copy.table()),
        new BatchSink() {
          @Override
          public void start(Schema schema) {}

          @Override
          public void batch(VectorSchemaRoot batch) {
            for (int row = 0; row < batch.getRowCount(); row++) {
              String type = String.valueOf(batch.getVector("type").getObject(row));
              // Here json stands for a nested type. A document has the wire formats of text.
              all.add(
                  PgColumn.of(
                      String.valueOf(batch.getVector("name").getObject(row)),
                      type.equals("JSON") ? "VARCHAR" : type));
            }
          }
        });
    return copy.columns().isEmpty()
        ? all
        : copy.columns().stream().map(name -> find(all, name)).toList();
  }

  private static PgColumn find(List<PgColumn> columns, String name) {
    return columns.stream()
        .filter(column -> column.name().equalsIgnoreCase(name))
        .findFirst()
        .orElseThrow(
            () ->
                new PgException(
                    SqlState.UNDEFINED_COLUMN,
                    "the table has no column " + SqlText.name(name),
                    "DESCRIBE lists its columns."));
  }

  /** Appends a CopyInResponse or CopyOutResponse. */
  private void respond(char type, CopyOptions options, int columns) {
    int format = options.format() == CopyOptions.Format.BINARY ? 1 : 0;
    int start = out.beginMessage(type);
    out.int8(format);
    out.int16(columns);
    for (int i = 0; i < columns; i++) {
      out.int16(format);
    }
    out.endMessage(start);
  }
}
