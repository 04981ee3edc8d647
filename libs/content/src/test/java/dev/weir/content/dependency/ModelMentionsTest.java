package dev.weir.content.dependency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.content.dependency.ModelRenames.Kind;
import dev.weir.content.dependency.ModelRenames.Name;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModelMentionsTest {
  private static final Set<Name> LOST =
      Set.of(
          new Name(Kind.MEASURE, "revenue"),
          new Name(Kind.JOIN, "client"),
          new Name(Kind.COLUMN, "net"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          CERTAIN  | SELECT MEASURE(revenue) FROM MODEL('m')
          CERTAIN  | SELECT MEASURE(x.revenue) FROM MODEL('m') x
          CERTAIN  | SELECT sum(net) AS net FROM MODEL('m')
          CERTAIN  | SELECT 1 FROM MODEL('m') AS x WHERE x.net > 0
          CERTAIN  | SELECT 1 FROM MODEL('m') WHERE net > 0
          CERTAIN  | SELECT extract(year FROM client.born) FROM MODEL('m')
          CERTAIN  | SELECT "client.name" AS client FROM MODEL('m')
          CERTAIN  | WITH c AS (SELECT m.client.name FROM MODEL('m')) FROM c
          CERTAIN  | SELECT 1 UNION ALL SELECT (SELECT max(net) FROM MODEL('m'))
          CERTAIN  | SELECT DISTINCT ON (id) net, id FROM MODEL('m')
          CERTAIN  | PIVOT MODEL('m') ON net USING count(*)
          POSSIBLE | SELECT avg(amount) AS net FROM MODEL('m') GROUP BY id ORDER BY sum(net)
          POSSIBLE | SELECT amount AS net FROM MODEL('m') WHERE net > 0
          POSSIBLE | SELECT id FROM MODEL('m') WHERE id IN (SELECT net FROM t)
          POSSIBLE | WITH c AS (SELECT DISTINCT ON (id) * FROM MODEL('m')) SELECT net FROM c
          POSSIBLE | WITH c AS (FROM MODEL('m')) SELECT net FROM c
          NONE     | SELECT sum(amount) AS net FROM MODEL('m') ORDER BY net
          NONE     | SELECT sum(amount) net FROM MODEL('m') ORDER BY net
          NONE     | SELECT client.name, client.net FROM MODEL('m') JOIN clients client ON true
          NONE     | WITH c AS (SELECT amount AS net FROM MODEL('m')) SELECT net FROM c
          NONE     | WITH c AS (SELECT net FROM t) SELECT count(*) FROM MODEL('m')
          NONE     | SELECT id FROM MODEL('m') UNION ALL SELECT MEASURE(revenue) FROM MODEL('other')
          NONE     | SELECT (SELECT MEASURE(revenue) FROM MODEL('other')) FROM MODEL('m')
          NONE     | SELECT * FROM MODEL('m')
          NONE     | SELECT ((( MODEL('m'
          """)
  void shouldReportOnlyNamesThatCanBelongToTheModel(Effect effect, String sql) {
    assertThat(ModelMentions.of(sql, "m").predict(LOST::contains)).isEqualTo(effect);
  }
}
