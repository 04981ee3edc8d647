package dev.weir.cli.standalone;

import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.datadir.backup.BackupSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;

/** A {@link BackupSource} that reads from a running server through its REST API. */
record RestBackupSource(RestClient client) implements BackupSource {

  @Override
  public InputStream snapshot() throws IOException {
    return client.stream("/api/v1/backup?format=2");
  }

  @Override
  public InputStream open(String key) throws IOException {
    try {
      return client.stream("/api/v1/backup/file?key=" + RestClient.encode(key));
    } catch (WeirException failure) {
      if (failure.code() == ErrorCode.RESOURCE_NOT_FOUND) {
        throw new NoSuchFileException(key);
      }
      throw failure;
    }
  }
}
