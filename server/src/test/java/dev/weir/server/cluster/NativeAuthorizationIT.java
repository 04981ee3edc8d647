package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingWarehouse.select;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.filter.FilterReach;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.server.testing.TestingQueryRunner;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class NativeAuthorizationIT extends AuthorizationContractTest {
  @Override
  @Nullable String startEngine(Path folder) {
    return null;
  }

  @Override
  String atVersion(long snapshotId) {
    return "AT (VERSION => " + snapshotId + ")";
  }

  @Test
  void shouldNotCacheRowsOfAPolicyThatDependsOnTheTime() {
    grant(select("people").setRowFilter("id = 1"));
    assertThat(isCachedWhenRepeated()).isTrue();
    grant(select("people").setRowFilter("id < year(current_date)"));
    assertThat(isCachedWhenRepeated()).isFalse();
    grant(select("people").putColumnMasks("name", "now()::VARCHAR"));
    assertThat(isCachedWhenRepeated()).isFalse();
  }

  @Test
  void shouldReturnEachCallersNameFromQueriesAndViews() {
    warehouse.administer("CREATE VIEW me AS SELECT current_user AS name FROM people WHERE id = 1");
    for (String name : List.of("ada", "bob")) {
      user = warehouse.createUser(name);
      grant(select("people"), select("me"));
      String expected = "[['" + name + "']]";

      assertThat(rows("FROM me")).isEqualTo(expected);
      for (String function :
          List.of("current_user", "SESSION_USER", "current_role", "user", "current_user()")) {
        assertThat(rows("SELECT " + function)).isEqualTo(expected);
        assertThat(rows("SELECT name FROM people WHERE name = " + function)).isEqualTo(expected);
      }
    }
    assertThat(rows("EXPLAIN SELECT id FROM people WHERE name = current_user"))
        .contains("bob")
        .doesNotContain("error");
    assertFails("SELECT system.main.current_user()", ErrorCode.FUNCTION_NOT_ALLOWED);
  }

  @Test
  void shouldWriteTheCallersName() {
    warehouse.administer(
        "CREATE TABLE edits AS SELECT 1 AS id, current_user AS editor",
        "INSERT INTO edits VALUES (2, current_user), (3, ''), (4, ''), (5, 'admin')",
        "UPDATE edits SET editor = current_user WHERE id = 3",
        "MERGE INTO edits USING (VALUES (4), (6)) s(id) ON edits.id = s.id"
            + " WHEN MATCHED THEN UPDATE SET editor = current_user"
            + " WHEN NOT MATCHED THEN INSERT VALUES (s.id, session_user)",
        "DELETE FROM edits WHERE id = 5 AND editor = current_user");
    grant(select("edits"));

    assertThat(rows("SELECT editor, list(id ORDER BY id) FROM edits GROUP BY 1"))
        .isEqualTo("[['admin',[1,2,3,4,6]]]");
  }

  @Test
  void shouldPreferAColumnToTheCallersName() {
    warehouse.administer("CREATE TABLE logins AS SELECT unnest(['a', 'b']) AS \"user\"");
    grant(select("logins").setRowFilter("user = 'a'"));

    assertThat(rows("SELECT user FROM logins")).isEqualTo("[['a']]");
  }

  @Test
  void shouldFilterOnlyVisibleRowsAndValuesThroughAnOuterJoin() {
    grant(select("people").setRowFilter("id <> 2").putColumnMasks("name", "left(name, 1)"));
    String sql = "SELECT list(n ORDER BY n) FROM numbered LEFT JOIN people ON id = n";
    warehouse.administer("CREATE TABLE numbered AS SELECT range AS n FROM range(1, 4)");
    warehouse.putRole(user.principal() + "-numbered", user, select("numbered"));

    // Excluding a hidden row or a stored value removes nothing, and so reveals nothing.
    Map.of("b", "[[[1,2,3]]]", "ada", "[[[1,2,3]]]", "a", "[[[2,3]]]")
        .forEach(
            (name, rows) -> {
              TableFilter filter =
                  new TableFilter(
                      "people",
                      "name",
                      TableFilter.Operator.NONE_OF,
                      List.of(name),
                      FilterReach.of("name"));
              assertThat(
                      TestingQueryRunner.json(
                          warehouse.run(request(user, sql).withFilters(List.of(filter)))))
                  .isEqualTo(rows);
            });
  }

  private boolean isCachedWhenRepeated() {
    String sql = "SELECT max(name) FROM people";
    assertThat(rows(sql)).isNotEmpty();
    return warehouse.run(request(user, sql)).status().stats().cacheHit();
  }
}
