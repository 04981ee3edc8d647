package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs the statements that change the state of a session. Not thread-safe. */
final class ControlStatements {
  private final SessionState session;
  private final Settings settings;
  private final Transaction transaction;
  private final PreparedObjects prepared;

  ControlStatements(SessionState session, PreparedObjects prepared) {
    this.session = session;
    this.settings = session.parameters();
    this.transaction = session.transaction();
    this.prepared = prepared;
  }

  /** Runs a statement and returns its command tag. */
  String run(ClientStatement.Control statement) {
    return switch (statement) {
      case ClientStatement.Begin begin -> begin(begin);
      case ClientStatement.End end -> end(end.commit());
      case ClientStatement.Savepoint savepoint -> {
        transaction.savepoint(savepoint.name());
        yield "SAVEPOINT";
      }
      case ClientStatement.Release release -> {
        transaction.release(release.name());
        yield "RELEASE";
      }
      case ClientStatement.RollbackTo rollback -> {
        long savepoint = transaction.rollbackTo(session.lastCaller(), rollback.name());
        prepared.closePortals(
            portal -> portal.declared() instanceof SqlCursor cursor && cursor.follows(savepoint));
        yield "ROLLBACK";
      }
      case ClientStatement.Assign assign -> {
        assign.values().forEach((name, value) -> session.set(name, value, assign.local()));
        yield "SET";
      }
      case ClientStatement.Reset reset -> reset(reset);
      case ClientStatement.Deallocate deallocate -> deallocate(deallocate.name());
      case ClientStatement.Close close -> {
        Portal unused = prepared.portal(close.cursor());
        prepared.closePortal(close.cursor());
        yield "CLOSE CURSOR";
      }
      case ClientStatement.Cleanup cleanup -> cleanUp(cleanup);
    };
  }

  private String begin(ClientStatement.Begin begin) {
    if (transaction.isBlock()) {
      session.warn(SqlState.ACTIVE_SQL_TRANSACTION, "there is already a transaction in progress");
    }
    begin.modes().forEach((name, value) -> settings.set(name, value, true));
    transaction.begin();
    return "BEGIN";
  }

  private String end(boolean commit) {
    if (!transaction.isBlock()) {
      session.warn(SqlState.NO_ACTIVE_SQL_TRANSACTION, "there is no transaction in progress");
    }
    boolean commits = commit && !transaction.isFailed();
    endTransaction(commits);
    return commits ? "COMMIT" : "ROLLBACK";
  }

  /** Closes the portals, except for the cursors WITH HOLD, and ends the transaction. */
  void endTransaction(boolean commit) {
    prepared.closePortals(
        portal -> !(portal.declared() instanceof SqlCursor cursor && cursor.outlives(commit)));
    // A revoked token must not publish the changes that it staged.
    boolean publishes = commit && transaction.id() != null;
    try {
      transaction.end(publishes ? session.caller() : session.lastCaller(), commit);
    } catch (RuntimeException failure) {
      prepared.closePortals(
          portal -> portal.declared() instanceof SqlCursor cursor && !cursor.outlives(false));
      throw failure;
    }
    prepared.cursors().forEach(SqlCursor::committed);
  }

  private String reset(ClientStatement.Reset reset) {
    if (reset.name() == null) {
      settings.resetAll();
    } else {
      settings.set(reset.name(), null, reset.local());
    }
    return reset.tag();
  }

  private String deallocate(@Nullable String name) {
    if (name == null) {
      prepared.closeStatements();
      return "DEALLOCATE ALL";
    }
    Prepared unused = prepared.statement(name);
    prepared.closeStatement(name);
    return "DEALLOCATE";
  }

  private String cleanUp(ClientStatement.Cleanup cleanup) {
    return switch (cleanup) {
      case DISCARD_ALL -> {
        if (transaction.isBlock() || transaction.id() != null) {
          throw Transaction.cannotContain("DISCARD ALL");
        }
        prepared.closePortals();
        prepared.closeStatements();
        settings.resetAll();
        session.discardTemporaryTables();
        yield "DISCARD ALL";
      }
      case CLOSE_ALL -> {
        prepared.closePortals();
        yield "CLOSE CURSOR ALL";
      }
      // No session listens, because LISTEN is refused.
      case UNLISTEN -> "UNLISTEN";
    };
  }

  /** Returns the result of SHOW. */
  CommandResult show(ClientStatement.Show show) {
    String name = show.name();
    if (name != null) {
      Setting setting = Setting.ALL.get(name);
      String value = settings.find(name).orElseThrow(() -> Settings.unknown(name));
      return new CommandResult(
          List.of(column(setting == null ? name : setting.name())), List.of(List.of(value)), -1);
    }
    List<List<@Nullable Object>> rows = new ArrayList<>();
    settings.all().forEach((key, value) -> rows.add(Arrays.asList(key, value, null)));
    return new CommandResult(
        List.of(column("name"), column("setting"), column("description")), rows, -1);
  }

  private static ResultColumn column(String name) {
    return new ResultColumn(name, "VARCHAR", true);
  }
}
