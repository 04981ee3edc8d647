package dev.weir.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.weir.contracts.json.JsonMappers;
import java.util.List;
import org.junit.jupiter.api.Test;

class UniqueColumnNamesTest {

  @Test
  void shouldNumberDuplicateNames() {
    assertThat(names("id", "name")).containsExactly("id", "name");
    assertThat(names("id", "id", "id")).containsExactly("id", "id_1", "id_2");
    assertThat(names("id", "id", "id_1")).containsExactly("id", "id_2", "id_1");
  }

  private static List<String> names(String... columns) {
    ArrayNode result = JsonMappers.EXACT_DECIMALS.createArrayNode();
    for (String column : columns) {
      result.addObject().put("name", column);
    }
    return UniqueColumnNames.of(result);
  }

  @Test
  void shouldPreserveNumbersAsTheServerWroteThem() throws Exception {
    String row = "[12345678.9,3.0,100000000000000000000.0,0.00012]";
    assertThat(JsonMappers.EXACT_DECIMALS.readTree(row).toString()).isEqualTo(row);
    assertThat(CsvFields.field(JsonMappers.EXACT_DECIMALS.readTree("12345678.9")))
        .isEqualTo("12345678.9");
  }
}
