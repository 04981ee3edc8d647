package dev.weir.web.remote;

import com.google.protobuf.ByteString;
import dev.weir.contracts.caller.CallerMessages;
import dev.weir.contracts.filter.FilterReach;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.PeriodStarts;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.v1.Filter;
import dev.weir.contracts.query.v1.Source;
import dev.weir.contracts.query.v1.StatementRequest;
import dev.weir.contracts.query.v1.Value;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import org.jspecify.annotations.Nullable;

/** Converts query requests to the gateway's gRPC messages. Pure functions. */
final class QueryRequestEncoder {
  private QueryRequestEncoder() {}

  static StatementRequest encode(QueryRequest request) {
    StatementRequest.Builder builder =
        StatementRequest.newBuilder()
            .setCaller(CallerMessages.encode(request.caller()))
            .setSql(request.sql())
            .setOrigin(source(request.origin()))
            .setTimeoutMillis(request.timeoutMillis())
            .setRowsMax(request.rowsMax())
            .setUseCache(request.useCache())
            .setOnlyIfRunning(request.onlyIfRunning())
            .setTimeZone(request.timeZone().getId());
    request.parameters().forEach(value -> builder.addParameters(value(value)));
    request.filters().forEach(filter -> builder.addFilters(filter(filter)));
    if (request.defaultNamespace() != null) {
      builder.setDefaultNamespace(request.defaultNamespace());
    }
    if (request.cluster() != null) {
      builder.setCluster(request.cluster());
    }
    if (request.asOf() != null) {
      builder.setAsOf(request.asOf().toString());
    }
    if (request.writeId() != null) {
      builder.setWriteId(request.writeId());
    }
    PeriodStarts starts = request.periodStarts();
    if (starts != null) {
      builder.setWeekStart(starts.week().getValue()).setFiscalYearStart(starts.year().getValue());
    }
    return builder.build();
  }

  private static Source source(Origin origin) {
    Source.Builder source = Source.newBuilder().setKind(origin.kind().name());
    if (origin.name() != null) {
      source.setName(origin.name());
    }
    if (origin.part() != null) {
      source.setPart(origin.part());
    }
    return source.build();
  }

  private static Filter filter(TableFilter filter) {
    Filter.Builder built =
        Filter.newBuilder()
            .setTable(filter.table())
            .setColumn(filter.column())
            .setOperator(filter.operator().name())
            .setReach(FilterReach.encode(filter.reach()));
    filter.values().forEach(value -> built.addValues(value(value)));
    return built.build();
  }

  private static Value value(@Nullable Object value) {
    Value.Builder built = Value.newBuilder();
    return switch (value) {
      case null -> built.setNull(true).build();
      case String text -> built.setText(text).build();
      case Long integer -> built.setInteger(integer).build();
      case Double floating -> built.setFloating(floating).build();
      case BigDecimal decimal -> built.setDecimal(decimal.toString()).build();
      case Boolean flag -> built.setTruth(flag).build();
      case LocalDate date -> built.setDate(date.toString()).build();
      case LocalDateTime time -> built.setLocalDateTime(time.toString()).build();
      case Instant instant -> built.setInstant(instant.toString()).build();
      case byte[] binary -> built.setBinary(ByteString.copyFrom(binary)).build();
      default ->
          throw new IllegalArgumentException(
              "unsupported query parameter type: " + value.getClass());
    };
  }
}
