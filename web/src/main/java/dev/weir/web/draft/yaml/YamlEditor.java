package dev.weir.web.draft.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;

/**
 * Applies the difference between two values to their YAML source, and copies all other text. YAML
 * libraries cannot do this: they emit the whole document again, in their own layout.
 *
 * <p>The comment lines directly above an entry move and are removed with it.
 *
 * @param json whether the source must remain JSON
 */
record YamlEditor(YamlText text, boolean json) {
  /** The fields that identify an item of a list. */
  private static final List<String> IDENTIFIERS = List.of("name", "chart");

  /** A value before and after the change, with defaults applied, and its OpenAPI schema. */
  record Change(JsonNode before, JsonNode after, JsonNode schema) {
    Change field(String name) {
      return new Change(before.path(name), after.path(name), schema.path("properties").path(name));
    }

    Change item(int from, int to) {
      return new Change(before.path(from), after.path(to), schema.path("items"));
    }

    boolean isEmpty() {
      return before.equals(after);
    }

    JsonNode added() {
      return YamlValues.withoutDefaults(after, schema);
    }
  }

  /** A field or item in the source. {@code gap} separates it from the entry before it. */
  private record Entry(String gap, int start, int end, String key, YamlNode value) {}

  /** A field or item in the result. An empty {@code gap} stands for the usual separator. */
  private record Piece(String gap, String text) {}

  /** Returns the text from {@code start} to {@code end} with a collection in it changed. */
  String edit(int start, int end, YamlNode collection, Change change) {
    List<Entry> entries = listEntries(collection);
    boolean mapping = collection.type() == YamlNode.Type.MAPPING;
    List<Piece> pieces =
        mapping ? editFields(collection, entries, change) : editItems(collection, entries, change);
    String usual = entries.getLast().gap();
    if (usual.isEmpty() || usual.contains("#") || (mapping && !collection.flow())) {
      usual = collection.flow() ? ", " : YamlValues.newLine(text.column(collection.start()));
    }
    StringBuilder body = new StringBuilder();
    for (Piece piece : pieces) {
      String gap = piece.gap().isEmpty() ? usual : piece.gap();
      body.append(body.isEmpty() ? gap.replaceFirst("^[\\s,]+", "") : gap).append(piece.text());
    }
    return text.slice(start, entries.getFirst().start())
        + (body.isEmpty() && !collection.flow() ? "{}" : body)
        + text.slice(entries.getLast().end(), end);
  }

  private List<Entry> listEntries(YamlNode collection) {
    List<Entry> entries = new ArrayList<>();
    int step = collection.type() == YamlNode.Type.MAPPING ? 2 : 1;
    int previous = collection.start() + (collection.flow() ? 1 : 0);
    for (int i = 0; i < collection.children().size(); i += step) {
      YamlNode value = collection.children().get(i + step - 1);
      int start = text.includeComments(text.skipSeparators(previous));
      int end = collection.flow() ? value.end() : text.lineEnd(value.end());
      String gap = i == 0 ? "" : text.slice(previous, start);
      entries.add(new Entry(gap, start, end, collection.children().get(i).value(), value));
      previous = end;
    }
    return entries;
  }

  private List<Piece> editFields(YamlNode mapping, List<Entry> entries, Change change) {
    IntPredicate removed =
        i -> {
          Change field = change.field(entries.get(i).key());
          return field.after().isMissingNode() && !field.isEmpty();
        };
    List<Piece> pieces = new ArrayList<>();
    List<String> keys = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      if (!removed.test(i)) {
        String edited = editEntry(mapping, entry, change.field(entry.key()));
        pieces.add(new Piece(gap(mapping, entries, i, removed), edited));
        keys.add(entry.key());
      }
    }
    // A new field follows the field that precedes it in the resource's canonical order.
    int position = 0;
    for (Map.Entry<String, JsonNode> field : change.after().properties()) {
      String key = field.getKey();
      if (keys.contains(key)) {
        position = keys.indexOf(key) + 1;
      } else if (!change.field(key).isEmpty()) {
        pieces.add(position, new Piece("", newField(mapping, key, change.field(key).added())));
        keys.add(position++, key);
      }
    }
    return pieces;
  }

  private String newField(YamlNode mapping, String key, JsonNode value) {
    return mapping.flow()
        ? flow(TextNode.valueOf(key)) + ": " + flow(value)
        : YamlValues.field(key, value, text.column(mapping.start()));
  }

  private List<Piece> editItems(YamlNode sequence, List<Entry> entries, Change change) {
    List<Integer> origins = match(change.before(), change.after());
    List<Piece> pieces = new ArrayList<>();
    for (int to = 0; to < origins.size(); to++) {
      int from = origins.get(to);
      Change item = change.item(from, to);
      pieces.add(
          from < 0
              ? new Piece("", newItem(sequence, item.added()))
              : new Piece(
                  gap(sequence, entries, from, i -> !origins.contains(i)),
                  editEntry(sequence, entries.get(from), item)));
    }
    return pieces;
  }

  private String newItem(YamlNode sequence, JsonNode value) {
    if (sequence.flow()) {
      return flow(value);
    }
    return sequence.children().getLast().flow()
        ? "- " + flow(value)
        : YamlValues.item(value, text.column(sequence.start()));
  }

  /** Returns an entry's gap, with the detached comments of the removed entries before it. */
  private static String gap(
      YamlNode collection, List<Entry> entries, int index, IntPredicate removed) {
    StringBuilder gap = new StringBuilder(entries.get(index).gap());
    for (int i = index - 1; i >= 0 && !collection.flow() && removed.test(i); i--) {
      gap.insert(0, entries.get(i).gap().stripTrailing());
    }
    return gap.toString();
  }

  /** Returns the old index of each new item, or -1: by value, then by name, then by position. */
  private static List<Integer> match(JsonNode before, JsonNode after) {
    List<BiPredicate<Integer, Integer>> rules =
        List.of(
            (from, to) -> before.get(from).equals(after.get(to)),
            (from, to) -> haveSameName(before.get(from), after.get(to)),
            Integer::equals);
    List<Integer> origins = new ArrayList<>(Collections.nCopies(after.size(), -1));
    BitSet used = new BitSet();
    for (BiPredicate<Integer, Integer> rule : rules) {
      for (int to = 0; to < after.size(); to++) {
        for (int from = 0; from < before.size() && origins.get(to) < 0; from++) {
          if (!used.get(from) && rule.test(from, to)) {
            origins.set(to, from);
            used.set(from);
          }
        }
      }
    }
    return origins;
  }

  private static boolean haveSameName(JsonNode a, JsonNode b) {
    return IDENTIFIERS.stream()
        .anyMatch(key -> a.path(key).isTextual() && a.get(key).equals(b.get(key)));
  }

  private String editEntry(YamlNode parent, Entry entry, Change change) {
    YamlNode value = entry.value();
    if (change.isEmpty()) {
      return text.slice(entry.start(), entry.end());
    }
    if (isEditable(value, change)) {
      return edit(entry.start(), entry.end(), value, change);
    }
    String old = text.slice(value.start(), value.end());
    String head = text.slice(entry.start(), value.start()) + (old.isEmpty() ? " " : "");
    String tail = text.slice(value.end(), entry.end());
    if (value.isBlockCollection()) {
      // A sequence may be in the column of its key, but other values may not.
      return head + "  " + flow(change.added());
    }
    if (json || change.after().isContainerNode()) {
      return head + flow(change.added()) + tail;
    }
    return parent.flow()
        ? head + YamlScalars.inline(change.after(), old, true)
        : head + YamlScalars.block(change.after(), old, tail, text.column(parent.start()));
  }

  private static boolean isEditable(YamlNode node, Change change) {
    if (node.children().isEmpty()) {
      return false;
    }
    return node.type() == YamlNode.Type.MAPPING
        ? change.after().isObject()
        : change.after().has(0) && change.before().size() == node.children().size();
  }

  private String flow(JsonNode value) {
    return json ? value.toString() : YamlValues.flow(value);
  }
}
