package dev.weir.web.draft.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.validation.Schemas;
import dev.weir.crds.yaml.ParseResult;
import dev.weir.crds.yaml.ParsedResource;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.crds.yaml.ResourceWriter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * The document that declares a resource, within a YAML or JSON file. No error quotes the file,
 * because the caller may not be authorized to read it. Immutable.
 */
public final class Declaration {
  /** A later pass restores the aliases of an edited anchor, and adds empty objects that matter. */
  private static final int PASSES_MAX = 4;

  private final String file;
  private final boolean crlf;
  private final int index;
  private final YamlText text;
  private final YamlNode root;

  private Declaration(String file, boolean crlf, int index, YamlText text, YamlNode root) {
    this.file = file;
    this.crlf = crlf;
    this.index = index;
    this.text = text;
    this.root = root;
  }

  /**
   * Lists the documents with this kind and name that have this namespace or none. A file that is
   * not YAML, such as a Helm template, has no such document.
   */
  public static List<Declaration> list(String file, String kind, String namespace, String name) {
    String unix = file.replace("\r\n", "\n");
    boolean crlf = !unix.equals(file) && unix.replace("\n", "\r\n").equals(file);
    return parse(crlf ? unix : file, crlf).stream()
        .filter(one -> one.root.scalar("apiVersion").equals(ApiGroup.API_VERSION))
        .filter(one -> one.root.scalar("kind").equals(kind) && one.metadata("name").equals(name))
        .filter(one -> List.of("", namespace).contains(one.metadata("namespace")))
        .toList();
  }

  private static List<Declaration> parse(String file, boolean crlf) {
    try {
      YamlText text = new YamlText(file);
      List<YamlNode> roots = text.parse();
      return IntStream.range(0, roots.size())
          .mapToObj(i -> new Declaration(file, crlf, i, text, roots.get(i)))
          .toList();
    } catch (YAMLException | NumberFormatException e) {
      return List.of();
    }
  }

  private String metadata(String field) {
    return root.find("metadata").map(metadata -> metadata.scalar(field)).orElse("");
  }

  /** Returns the whole file. */
  public String file() {
    return crlf ? file.replace("\n", "\r\n") : file;
  }

  /** Returns the index of the document's first line. */
  public int startLine() {
    return countLineBreaks(root.start());
  }

  /** Returns the index after the document's last line. */
  public int endLine() {
    return countLineBreaks(root.end()) + 1;
  }

  private int countLineBreaks(int end) {
    return (int) file.chars().limit(end).filter(c -> c == '\n').count();
  }

  /** Returns whether the document is valid and has this spec, with defaults applied. */
  public boolean hasSpec(JsonNode spec) {
    return read().filter(parsed -> tree(parsed).path("spec").equals(spec)).isPresent();
  }

  /**
   * Returns the declaration with another spec. The result is parsed again to verify it.
   *
   * @param spec the spec with defaults applied
   * @throws WeirException BAD_INPUT_FILE if the document's syntax prevents the edit
   */
  public Declaration withSpec(JsonNode spec) {
    ObjectNode wanted = tree(read().orElseThrow(Declaration::notEditable)).set("spec", spec);
    Declaration current = this;
    for (int pass = 0; pass < PASSES_MAX && !file.contains("\r"); pass++) {
      ParsedResource parsed = current.read().orElseThrow(Declaration::notEditable);
      if (tree(parsed).equals(wanted)) {
        return current;
      }
      YamlEditor.Change change =
          new YamlEditor.Change(tree(parsed), wanted, Schemas.of(parsed.kind()));
      String edited =
          new YamlEditor(current.text, root.flow())
              .edit(0, current.file.length(), current.root, change);
      // A block scalar at the end of a file has a final line break only if the file does.
      String ended = edited.equals(current.file) && !edited.endsWith("\n") ? edited + "\n" : edited;
      current =
          parse(ended, crlf).stream().skip(index).findFirst().orElseThrow(Declaration::notEditable);
    }
    throw notEditable();
  }

  /** Parses this document alone, because the other documents need not be Weir resources. */
  private Optional<ParsedResource> read() {
    int start = root.flow() ? root.start() : root.start() - text.column(root.start());
    Matcher marker = Pattern.compile("(?m)^(---|\\.\\.\\.)(\\s|$)").matcher(file);
    int end = marker.find(root.end()) ? marker.start() : file.length();
    ParseResult result = ResourceParser.inspect("source", text.slice(start, end));
    return result.resources().stream().filter(_ -> result.problems().isEmpty()).findFirst();
  }

  private static ObjectNode tree(ParsedResource parsed) {
    return ResourceWriter.toTree(parsed.resource());
  }

  private static WeirException notEditable() {
    return new WeirException(
        ErrorCode.BAD_INPUT_FILE,
        "The change cannot be written into the source file. For example, the file mixes line"
            + " endings, or the change removes an anchor that is still in use.",
        "The draft is unchanged. Copy the change from its YAML into the file.");
  }
}
