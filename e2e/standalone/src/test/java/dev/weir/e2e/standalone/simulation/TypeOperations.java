package dev.weir.e2e.standalone.simulation;

import java.util.List;

/** Columns of the types that Iceberg lacks, through changes of their table. */
final class TypeOperations {
  static final List<Operation> ALL =
      List.of(new Operation("changeTypedColumn", 1, TypeOperations::change));

  /** A type with two values, and the result of {@code max(v)::VARCHAR} over them. */
  private record Sample(String type, String rows, String greatest) {}

  private static final List<Sample> SAMPLES =
      List.of(
          new Sample("JSON", "('[1]'), ('[2,3]')", "[2,3]"),
          new Sample("JSONB", "('[1]'), ('[2,3]')", "[2, 3]"),
          new Sample("INTERVAL", "('9 days'), ('P10D')", "10 days"),
          new Sample("ENUM('s', 'l')", "('s'), ('l')", "l"),
          new Sample("pg_catalog.time(0)", "('09:00:00'), ('10:00:00.6')", "10:00:01"),
          new Sample("HUGEINT", "(9), (10)", "10"));

  private TypeOperations() {}

  private static void change(World world, Choices choices) {
    Sample sample = choices.any(SAMPLES);
    String table = world.sandbox + ".typed";
    String change =
        choices.oneOf(
            "UPDATE @ SET v = v",
            "OPTIMIZE TABLE @",
            "ALTER TABLE @ ADD COLUMN n INTERVAL DEFAULT '1 day'",
            "CREATE OR REPLACE TABLE @ AS FROM @");
    for (String sql :
        List.of(
            "CREATE OR REPLACE TABLE @ (v " + sample.type() + ")",
            "INSERT INTO @ VALUES " + sample.rows(),
            change)) {
      world.admin.execute(sql.replace("@", table)).require();
    }
    Response invalid = world.admin.execute("INSERT INTO " + table + " (v) VALUES (NULL), ('x')");
    Violation.check(!invalid.okOr("VALUE_ERROR"), "an invalid value was stored", invalid);
    Violation.checkRows(
        world.admin.query("SELECT count(*), max(v)::VARCHAR FROM " + table).rows(),
        List.of("2|" + sample.greatest()),
        "a column has lost its type");
    if (choices.percent(30)) {
      replaceBesideAReader(world, table, sample);
    }
    world.admin.execute("DROP TABLE " + table + " PURGE").require();
  }

  /** Enough commits follow the reader's version that its metadata file is deleted. */
  private static void replaceBesideAReader(World world, String table, Sample sample) {
    String query = "SELECT max(v)::VARCHAR FROM " + table;
    Transaction reader = Transaction.begin(world.admin);
    reader.execute(List.of(query)).require();
    world.admin.execute("COMMENT ON TABLE " + table + " IS 'read'").require();
    world.admin.execute("CREATE OR REPLACE TABLE " + table + " (v VARCHAR)").require();
    for (int i = 0; i < 6; i++) {
      world.admin.execute("COMMENT ON TABLE " + table + " IS '" + i + "'").require();
      world.admin.query(query).require();
    }
    Response pinned = world.admin.run(query, reader.fields(), true);
    reader.rollBack();
    Violation.checkRows(
        pinned.rows(), List.of(sample.greatest()), "a transaction read a later type");
  }
}
