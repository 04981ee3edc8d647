package dev.weir.database;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.database.jdbc.DatabaseKind;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.AgroalDataSourceListener;
import io.agroal.api.configuration.AgroalConnectionPoolConfiguration.ConnectionValidator;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.api.security.NamePrincipal;
import io.agroal.api.security.SimplePassword;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/** Creates the connection pools of the metadata database. */
final class ConnectionPools {
  private static final Duration CONNECTION_WAIT_MAX = Duration.ofSeconds(30);
  private static final int VALIDATION_TIMEOUT_SECONDS = 5;

  private ConnectionPools() {}

  static AgroalDataSource create(
      DatabaseConfig config,
      DatabaseKind kind,
      Map<String, String> properties,
      AgroalDataSourceListener... listeners)
      throws SQLException {
    AgroalDataSourceConfigurationSupplier supplier =
        new AgroalDataSourceConfigurationSupplier()
            .connectionPoolConfiguration(
                pool ->
                    pool.maxSize(config.connectionsMax())
                        .acquisitionTimeout(CONNECTION_WAIT_MAX)
                        .validateOnBorrow(kind != DatabaseKind.H2)
                        .connectionValidator(
                            ConnectionValidator.defaultValidatorWithTimeout(
                                VALIDATION_TIMEOUT_SECONDS))
                        .connectionFactoryConfiguration(
                            factory -> {
                              factory
                                  .connectionProviderClass(kind.driver())
                                  .jdbcUrl(config.url())
                                  .autoCommit(true);
                              properties.forEach(factory::jdbcProperty);
                              if (config.user() != null) {
                                factory.principal(new NamePrincipal(config.user()));
                              }
                              if (config.password() != null) {
                                factory.credential(new SimplePassword(config.password()));
                              }
                              return factory;
                            }));
    return AgroalDataSource.from(supplier, listeners);
  }
}
