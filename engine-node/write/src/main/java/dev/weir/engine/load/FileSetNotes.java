package dev.weir.engine.load;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Warnings that may apply to many files of a load, each reported once. Not thread-safe. */
final class FileSetNotes {
  private final Map<String, List<LoadFile>> filesByMessage = new LinkedHashMap<>();

  /** Records a message, which has no final period, about a file. */
  void add(LoadFile file, String message) {
    filesByMessage.computeIfAbsent(message, key -> new ArrayList<>()).add(file);
  }

  /** Returns each message with its first file and the number of other files. */
  List<String> toList() {
    List<String> notes = new ArrayList<>();
    filesByMessage.forEach(
        (message, files) -> {
          int others = files.size() - 1;
          String more =
              others == 1 ? " (also in 1 more file)" : " (also in " + others + " more files)";
          notes.add(files.getFirst().label() + message + (others == 0 ? "" : more) + ".");
        });
    return notes;
  }
}
