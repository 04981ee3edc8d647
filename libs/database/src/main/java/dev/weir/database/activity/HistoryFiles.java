package dev.weir.database.activity;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.FinishedQuery;
import dev.weir.contracts.query.QueryStatus;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Imports the query history from the JSON Lines files of earlier versions. */
final class HistoryFiles {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryFiles.class);
  private static final List<String> NAMES = List.of("history.old.jsonl", "history.jsonl");
  private static final int BATCH_ENTRIES = 1_000;

  private record Line(@Nullable String tenant, @Nullable QueryStatus status) {}

  private HistoryFiles() {}

  static void importAll(Path folder, String cluster, HistoryRepository repository)
      throws IOException {
    for (String name : NAMES) {
      Path file = folder.resolve(name);
      if (Files.exists(file)) {
        importFile(file, cluster, repository);
        Files.delete(file);
      }
    }
  }

  private static void importFile(Path file, String cluster, HistoryRepository repository)
      throws IOException {
    List<FinishedQuery> batch = new ArrayList<>();
    int unreadable = 0;
    // Avoid Files.newBufferedReader, which fails if a crash truncated the last line in the middle
    // of a character.
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Optional<FinishedQuery> query = parse(line, cluster);
        query.ifPresent(batch::add);
        unreadable += query.isEmpty() ? 1 : 0;
        if (batch.size() == BATCH_ENTRIES) {
          repository.insert(batch);
          batch.clear();
        }
      }
    }
    repository.insert(batch);
    LOG.info(
        "imported a query history file: file={} unreadableLines={}",
        file.getFileName(),
        unreadable);
  }

  private static Optional<FinishedQuery> parse(String text, String cluster) {
    Line line;
    try {
      line = JsonMappers.LENIENT.readValue(text, Line.class);
    } catch (JsonProcessingException damaged) {
      return Optional.empty();
    }
    if (line == null || line.tenant() == null || line.status() == null) {
      return Optional.empty();
    }
    Caller caller = Caller.withoutRoles(line.tenant(), line.status().principal());
    return Optional.of(new FinishedQuery(caller, cluster, line.status(), null));
  }
}
