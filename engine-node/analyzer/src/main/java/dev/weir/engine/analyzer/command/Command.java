package dev.weir.engine.analyzer.command;

/**
 * A parsed statement that is not a query. Immutable. Each kind of statement is one record in a
 * sealed family, whose handler switches over all of its records.
 */
public sealed interface Command permits SettingCommand, WarehouseCommand {
  /** Returns the statement's properties. */
  Descriptor descriptor();

  /** Returns {@link Descriptor#kind}. */
  default String kind() {
    return descriptor().kind();
  }
}
