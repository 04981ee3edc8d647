package dev.weir.engine.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import dev.weir.engine.testing.TestingNode;
import java.nio.file.Path;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.expressions.Literal;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that rows keep their values when files written with an older schema are rewritten. */
class EvolvedWritesIT {
  @Test
  void shouldPreserveRenamedFieldsAndDefaults(@TempDir Path folder) throws Exception {
    try (TestingNode node = TestingNode.withStatements(folder)) {
      node.administer(
          "CREATE TABLE t (id BIGINT, s STRUCT(x INTEGER, y VARCHAR), n BIGINT, PRIMARY KEY (id))");
      node.administer(
          "INSERT INTO t VALUES (1, {'x': 5, 'y': 'why'}, 0), (2, {'x': 6, 'y': 'not'}, 0)");
      Table table = node.warehouse().meta().catalog().loadTable(TestingIcebergWarehouse.id("t"));
      table.updateProperties().set(TableProperties.FORMAT_VERSION, "3").commit();
      table.updateSchema().renameColumn("s.x", "z").commit();
      table.updateSchema().addColumn("d", Types.IntegerType.get(), "", Literal.of(42)).commit();

      node.administer("UPDATE t SET n = 7 WHERE id = 1");
      node.administer("DELETE FROM t WHERE id = 2");

      assertThat(TestingNode.json(node.run("SELECT id, s.z, s.y, n, d FROM t")))
          .isEqualTo("[[1,5,\"why\",7,42]]");
    }
  }

  @Test
  void shouldUseTheDefaultForAnOmittedColumn(@TempDir Path folder) throws Exception {
    try (TestingNode node = TestingNode.withStatements(folder)) {
      node.administer(
          "CREATE TABLE t (id BIGINT, n BIGINT, PRIMARY KEY (id)) WITH (format_version = 3)");
      node.administer("INSERT INTO t VALUES (1, 10)");
      Table table = node.warehouse().meta().catalog().loadTable(TestingIcebergWarehouse.id("t"));
      table.updateSchema().addColumn("d", Types.IntegerType.get(), "", Literal.of(42)).commit();
      table.updateSchema().updateColumnDefault("d", Literal.of(43)).commit();

      node.administer("INSERT INTO t (id) VALUES (2)");
      node.administer("INSERT INTO t (id, d) VALUES (3, NULL)");
      node.administer("INSERT INTO t (id, n) VALUES (4, 0) ON CONFLICT DO NOTHING");

      assertThat(TestingNode.json(node.run("SELECT id, n, d FROM t ORDER BY id")))
          .isEqualTo("[[1,10,42],[2,null,43],[3,null,null],[4,0,43]]");
    }
  }

  @Test
  void shouldChangeRowsOfFilesWithoutFieldIds(@TempDir Path folder) throws Exception {
    try (TestingNode node = TestingNode.withStatements(folder)) {
      node.administer("CREATE TABLE t (id BIGINT, n BIGINT, PRIMARY KEY (id))");
      node.warehouse().add("t", "VALUES (1::BIGINT, 10::BIGINT), (2, 20), (3, 30)");

      assertThatThrownBy(() -> node.administer("INSERT INTO t VALUES (1, 11)"))
          .isInstanceOfSatisfying(
              WeirException.class,
              e -> assertThat(e.code()).isEqualTo(ErrorCode.PRIMARY_KEY_DUPLICATE));
      node.administer("UPDATE t SET n = 7 WHERE id = 1");
      node.administer("DELETE FROM t WHERE id = 2");

      assertThat(TestingNode.json(node.run("SELECT * FROM t ORDER BY id")))
          .isEqualTo("[[1,7],[3,30]]");
    }
  }
}
