package dev.weir.contracts.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JdbcUrlTest {
  @ParameterizedTest
  @CsvSource({
    "jdbc:sqlserver://db.example:1433, jdbc:sqlserver://, db.example",
    "jdbc:db2://db:50000/ERP, jdbc:db2://, db",
    "jdbc:oracle:thin:@//db:1521/erp.example, jdbc:oracle:thin:@//, db",
    "jdbc:oracle:thin:@db:1521:ERP, jdbc:oracle:thin:@, db",
    "jdbc:h2:tcp://[::1]/mem:x, jdbc:h2:tcp://, ::1"
  })
  void shouldFindTheHost(String url, String prefix, String host) {
    assertThat(JdbcUrl.parse(url)).isEqualTo(new JdbcUrl(prefix, host));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:sqlite:/data/file",
        "jdbc:h2:mem:x",
        "jdbc:x:///d",
        "jdbc:x://a,b/d",
        "jdbc:x://user:password@a/d",
        "jdbc:x://a/d?host=b",
        "jdbc:x://a;serverName=b",
        "jdbc:x://a/d:option=1",
        "jdbc:x://a/../d",
        "jdbc:x://a/jdbc:y://b",
        "jdbc:x://a/d\n",
        "jdbc:oracle:thin:user/password@a",
        "jdbc:oracle:thin:@ldap://a/d",
        "jdbc:oracle:thin:@(DESCRIPTION=(ADDRESS=(HOST=a)))"
      })
  void shouldRejectFilesHostListsOptionsAndCredentials(String url) {
    assertThat(JdbcUrl.find(url)).isEmpty();
  }
}
