package dev.weir.worker.export;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.report.document.ChartFileRequest;
import dev.weir.report.document.Document;
import dev.weir.report.document.DocumentWriter;
import dev.weir.worker.run.JobAuthorResolver;
import dev.weir.worker.run.JobHandler;
import dev.weir.worker.run.JobRun;
import org.jspecify.annotations.Nullable;

/** Writes the download of a chart into the shared cache, for a waiting web server. Thread-safe. */
public final class ChartFileRunner implements JobHandler {
  private final QueryGateway gateway;
  private final JobAuthorResolver authors;
  private final DocumentWriter writer;

  public ChartFileRunner(QueryGateway gateway, JobAuthorResolver authors, DocumentWriter writer) {
    this.gateway = gateway;
    this.authors = authors;
    this.writer = writer;
  }

  @Override
  public String kind() {
    return ChartFileRequest.JOB_KIND;
  }

  @Override
  public @Nullable String run(JobRun run) {
    ChartFileRequest request =
        InternalJson.read(JsonMappers.LENIENT, run.job().arguments(), ChartFileRequest.class);
    QueryHandle result =
        gateway
            .find(request.queryId(), authors.load(run))
            .orElseThrow(
                () ->
                    new WeirException(
                        ErrorCode.QUERY_NOT_FOUND,
                        "The chart's result has expired.",
                        "Download the chart again."));
    Document unused = writer.write(request.toRows(result), request.format());
    return null;
  }
}
