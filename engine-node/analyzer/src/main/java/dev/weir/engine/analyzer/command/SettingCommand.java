package dev.weir.engine.analyzer.command;

import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.contracts.query.StatementEffect;
import dev.weir.engine.analyzer.command.Descriptor.InTransaction;

/** Statements that change a setting of the session. The gateway runs them itself. */
public sealed interface SettingCommand extends Command {
  /**
   * A parsed {@code SET max_threads} statement. The setting does not affect query execution; it
   * only sets the number of processors that EXPLAIN PIPELINE prints.
   *
   * @param maxThreads 1 to 1,024
   */
  record MaxThreads(int maxThreads) implements SettingCommand {
    /** The largest allowed value of {@code max_threads}. */
    public static final int MAX_THREADS_LIMIT = 1_024;

    @Override
    public Descriptor descriptor() {
      return Descriptor.session(
          "SET", ResultShape.STATUS, StatementEffect.SETTING, InTransaction.ALLOWED, Target.NONE);
    }
  }

  /**
   * {@code USE CLUSTER name}, also written {@code SET cluster = name}: selects the ComputeCluster
   * for the session's later statements. The result is one row with the column {@code cluster}.
   *
   * @param cluster the cluster name, not yet validated
   */
  record UseCluster(String cluster) implements SettingCommand {

    @Override
    public Descriptor descriptor() {
      return Descriptor.session(
          QueryStatus.USE_CLUSTER_KIND,
          ResultShape.value("cluster"),
          StatementEffect.SETTING,
          InTransaction.ALLOWED,
          Target.NONE);
    }
  }

  /**
   * {@code USE name}: selects the namespace of unqualified names in the session's later statements.
   * The result is one row with the column {@code namespace}.
   *
   * @param namespace the levels joined by dots, not yet validated
   */
  record UseNamespace(String namespace) implements SettingCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.session(
          QueryStatus.USE_NAMESPACE_KIND,
          ResultShape.value("namespace"),
          StatementEffect.SETTING,
          InTransaction.ALLOWED,
          Target.NONE);
    }
  }

  /** {@code SET dialect = name}: selects the dialect of the session's later statements. */
  record SetDialect(SqlDialect dialect) implements SettingCommand {
    /** The statement's kind, by which a protocol recognizes it. */
    public static final String KIND = "SET DIALECT";

    @Override
    public Descriptor descriptor() {
      return Descriptor.session(
          KIND, ResultShape.STATUS, StatementEffect.SETTING, InTransaction.ALLOWED, Target.NONE);
    }
  }
}
