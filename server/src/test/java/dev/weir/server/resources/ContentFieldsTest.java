package dev.weir.server.resources;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.validation.Schemas;
import dev.weir.crds.validation.UnimplementedField;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that every spec field of a content resource, such as a Table or Dashboard, is read by code
 * that acts on it. Validating, copying or comparing a field does not count.
 *
 * <p>The test looks for the reads in the bytecode. Comparing requests would prove nothing, because
 * most of these resources are sent to the web service whole. The operator's tests cover Warehouse
 * and ComputeCluster.
 */
class ContentFieldsTest {
  private static final List<String> MODULES =
      List.of("crds", "libs/apply", "libs/content", "libs/report", "web", "worker");
  private static final Pattern VALIDATION =
      Pattern.compile(".*/validation/.*|.*(Rules|Checks)(\\$.*)?");

  /** Matches the packages in which some fields are read only by the web UI, not by Java code. */
  private static final Pattern PRESENTATION =
      Pattern.compile("dev\\.weir\\.crds\\.(chart|dashboard|notebook)\\..*");

  /** The accessors that Java code calls, such as {@code dev/weir/crds/table/Column.doc}. */
  private static final Set<String> READ_IN_JAVA = new HashSet<>();

  /** JSON pointers in the code, such as {@code /spec/after}, for reads of the stored document. */
  private static final Set<String> READ_AS_JSON = new HashSet<>();

  private static final Set<String> READ_IN_BROWSER = new HashSet<>();

  /** A field and its path in a spec. */
  private record Field(String path, RecordComponent component) {
    boolean isRead() {
      String owner = component.getDeclaringRecord().getName();
      return READ_IN_JAVA.contains(owner.replace('.', '/') + "." + component.getName())
          || READ_AS_JSON.contains("/" + path.replace('.', '/'))
          || (PRESENTATION.matcher(owner).matches() && READ_IN_BROWSER.contains(nameOf(component)));
    }
  }

  @BeforeAll
  static void findReads() throws IOException {
    for (String module : MODULES) {
      for (Path file : files(Path.of("..", module, "target/classes"), ".*\\.class")) {
        ClassModel type = ClassFile.of().parse(file);
        if (!VALIDATION.matcher(type.thisClass().asInternalName()).matches()) {
          type.methods().forEach(method -> addReads(type, method));
        }
      }
    }
    Pattern property = Pattern.compile("[\\w)\\]]\\??\\.(\\w+)\\b(?!\\()");
    for (Path file : files(Path.of("../web/ui/src"), "(?!schema\\.ts|.*\\.test\\.).*\\.tsx?")) {
      property
          .matcher(Files.readString(file))
          .results()
          .forEach(read -> READ_IN_BROWSER.add(read.group(1)));
    }
  }

  static Stream<Kind> kinds() {
    return Stream.of(Kind.values()).filter(Kind::isContent);
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void shouldReadEveryField(Kind kind) {
    List<Field> fields = new ArrayList<>();
    Type spec =
        ((ParameterizedType) kind.type().getGenericSuperclass()).getActualTypeArguments()[0];
    collect(spec, "spec", fields);

    assertThat(fields).isNotEmpty();
    assertThat(fields)
        .filteredOn(field -> !field.isRead() && !isShownDescription(kind, field))
        .map(Field::path)
        .as(
            "fields of %s that nothing reads; implement them or list them in UnimplementedField",
            kind.text())
        .containsExactlyElementsOf(
            fields.stream()
                .map(Field::path)
                .filter(path -> UnimplementedField.isUnread(kind.type(), path))
                .toList());
  }

  /**
   * Returns whether the field is a description that a printer column displays, which is its only
   * purpose.
   */
  private static boolean isShownDescription(Kind kind, Field field) {
    return field.path().equals("spec.description")
        && Schemas.crdYaml(kind).matches("(?s).*jsonPath: \"?\\.spec\\.description.*");
  }

  private static void collect(Type type, String path, List<Field> fields) {
    if (type instanceof ParameterizedType list && list.getRawType().equals(List.class)) {
      collect(list.getActualTypeArguments()[0], path + "[]", fields);
    } else if (type instanceof Class<?> record && record.isRecord()) {
      for (RecordComponent component : record.getRecordComponents()) {
        Field field = new Field(path + "." + nameOf(component), component);
        fields.add(field);
        collect(component.getGenericType(), field.path(), fields);
      }
    }
  }

  private static String nameOf(RecordComponent component) {
    JsonProperty renamed = component.getAccessor().getAnnotation(JsonProperty.class);
    return renamed == null || renamed.value().isEmpty() ? component.getName() : renamed.value();
  }

  private static void addReads(ClassModel type, MethodModel method) {
    Set<String> reads = new HashSet<>();
    Set<String> constructed = new HashSet<>();
    for (CodeElement element :
        method.code().stream().flatMap(code -> code.elementStream()).toList()) {
      switch (element) {
        case InvokeInstruction call when call.name().equalsString("<init>") ->
            constructed.add(call.owner().asInternalName());
        case InvokeInstruction call -> reads.add(call.owner().asInternalName() + "." + call.name());
        case FieldInstruction field ->
            reads.add(field.owner().asInternalName() + "." + field.name());
        // Count method references as reads. This excludes a record's generated equals, hashCode and
        // toString, which use field handles instead.
        case InvokeDynamicInstruction lambda ->
            lambda.bootstrapArgs().stream()
                .flatMap(
                    argument ->
                        argument instanceof DirectMethodHandleDesc handle
                                && handle.kind() == DirectMethodHandleDesc.Kind.VIRTUAL
                            ? Stream.of(handle)
                            : Stream.empty())
                .forEach(handle -> reads.add(internalName(handle) + "." + handle.methodName()));
        case ConstantInstruction constant
            when constant.constantValue() instanceof String text && text.startsWith("/spec/") ->
            READ_AS_JSON.add(text);
        default -> {}
      }
    }
    String self = type.thisClass().asInternalName();
    if (method.methodName().equalsString("<init>")) {
      constructed.add(self);
    }
    reads.remove(
        self + "." + method.methodName()); // an accessor that reads its own field is not a use
    reads.removeIf(
        read ->
            constructed.contains(
                read.substring(
                    0, read.indexOf('.')))); // reading a field to copy the record is not a use
    READ_IN_JAVA.addAll(reads);
  }

  private static String internalName(DirectMethodHandleDesc handle) {
    String descriptor = handle.owner().descriptorString();
    return descriptor.substring(1, descriptor.length() - 1);
  }

  private static List<Path> files(Path folder, String name) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(file -> file.getFileName().toString().matches(name)).toList();
    }
  }
}
