package dev.weir.web.role;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.content.query.QuerySource;
import dev.weir.content.query.TableName;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.crds.model.JoinKey;
import dev.weir.crds.model.ModelJoin;
import dev.weir.web.api.access.OpenBaseTable;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenBaseTablesTest {
  private static final Grant TRIPS = grant("a.trips", "");

  @Test
  void shouldCombineAlternativeGrantsAndAllModels() {
    List<Grant> grants = List.of(TRIPS, grant("b", "x -- note"), grant("b.cities", "y"));
    String cities = " IN (SELECT \"id\" FROM \"b\".\"cities\" WHERE (x -- note\n) OR (y))";

    assertThat(new OpenBaseTables(grants, table -> true).find(List.of(model("from"), model("to"))))
        .extracting(OpenBaseTable::rowFilter)
        .containsExactly("\"from\"" + cities + " AND \"to\"" + cities);
  }

  @Test
  void shouldNotWarnOfAClosedBaseOrAnOverriddenFilter() {
    assertThat(find(true, grant("b.cities", "x"))).isEmpty();
    assertThat(find(true, grant("b.cities", "x"), grant("*", ""))).isEmpty();
  }

  @Test
  void shouldOfferNoChangeThatWouldHaveAnotherEffect() {
    assertThat(find(true, grant("b.cities", "x"), grant("a", "")).getFirst().grants()).isEmpty();
    assertThat(find(false, grant("b.cities", "x"), TRIPS).getFirst().rowFilter()).isNull();
    assertThat(find(true, grant("b.cities", "id IN (FROM acl)"), TRIPS).getFirst().rowFilter())
        .isNull();
  }

  private static List<OpenBaseTable> find(boolean ownTables, Grant... grants) {
    return new OpenBaseTables(List.of(grants), table -> ownTables).find(List.of(model("to")));
  }

  private static QuerySource model(String key) {
    ModelJoin join = new ModelJoin("city", "b.cities", List.of(new JoinKey(key, "id")), null);
    return new QuerySource(
        key,
        new TableName("a", "trips"),
        "a",
        List.of(join),
        List.of(),
        List.of(),
        List.of(),
        List.of());
  }

  private static Grant grant(String object, String filter) {
    return Grant.newBuilder()
        .setObject(object)
        .addPrivileges(Privilege.SELECT)
        .setRowFilter(filter)
        .build();
  }
}
