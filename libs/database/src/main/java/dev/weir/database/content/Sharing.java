package dev.weir.database.content;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The users and roles that may view and edit an object, in addition to its owner and
 * administrators.
 *
 * <p>It is stored in the columns {@code readers} and {@code editors}, one entry a line. Entries for
 * users and for the audience start with a control character, which no role ID does. Entries without
 * an audience are private, and NULL means all users.
 *
 * @param grants at most one for each user and role
 */
public record Sharing(Audience audience, List<Grant> grants) {
  /** All users may view the object. */
  public static final Sharing OPEN = new Sharing(Audience.EVERYONE, List.of());

  private static final String PRIVATE_LINE = "\u001fprivate";
  private static final String EVERYONE_LINE = "\u001feveryone";
  private static final String USER_PREFIX = "\u001fuser:";

  /** The access of users without a grant. */
  public enum Audience {
    /** They may view the object. */
    EVERYONE,
    /** They are told that the object does not exist. */
    PRIVATE
  }

  /**
   * The access of one user or role.
   *
   * @param user whether {@code id} identifies a user rather than a role
   * @param id see {@link Ids}; a name until the sharing is {@linkplain #bind bound}
   * @param editor whether the grant also allows editing
   */
  public record Grant(boolean user, String id, boolean editor) {
    /** Returns the name of the user or role. */
    public String name() {
      return Ids.name(id);
    }

    private boolean appliesTo(Caller caller) {
      return user ? caller.id().equals(id) : caller.hasRole(id);
    }

    private Grant withId(String replacement) {
      return new Grant(user, replacement, editor);
    }

    private String line() {
      return user ? USER_PREFIX + id : id;
    }
  }

  public Sharing {
    Map<String, Grant> distinct = new LinkedHashMap<>();
    grants.forEach(
        grant -> distinct.merge(grant.line(), grant, (one, other) -> one.editor ? one : other));
    grants = List.copyOf(distinct.values());
  }

  /** Returns whether the caller may view the object, regardless of ownership. */
  public boolean allowsReading(Caller caller) {
    return audience == Audience.EVERYONE || hasGrantFor(caller);
  }

  /** Returns whether the caller may edit the object, regardless of ownership. */
  public boolean allowsEditing(Caller caller) {
    return grants.stream().anyMatch(grant -> grant.editor && grant.appliesTo(caller));
  }

  /** Returns whether a grant names the caller or one of the caller's roles. */
  public boolean hasGrantFor(Caller caller) {
    return grants.stream().anyMatch(grant -> grant.appliesTo(caller));
  }

  /** Returns a copy with names instead of IDs, as a resource lists them. */
  public Sharing names() {
    return new Sharing(audience, grants.stream().map(grant -> grant.withId(grant.name())).toList());
  }

  /**
   * Replaces names with IDs. A user or role that {@code stored} already lists keeps its ID, so that
   * saving an object never shares it with a newly created user or role of the same name.
   *
   * @param findId returns the current ID for a grant that {@code stored} does not list
   */
  public Sharing bind(Sharing stored, Function<Grant, String> findId) {
    Map<String, String> ids = new HashMap<>();
    stored.grants.forEach(grant -> ids.put(grant.withId(grant.name()).line(), grant.id));
    return new Sharing(
        audience,
        grants.stream()
            .map(
                grant ->
                    grant.withId(ids.computeIfAbsent(grant.line(), line -> findId.apply(grant))))
            .toList());
  }

  /** Parses the columns {@code readers} and {@code editors}. */
  public static Sharing parse(@Nullable String readers, @Nullable String editors) {
    if (readers == null) {
      return OPEN;
    }
    List<String> editorLines = editors == null ? List.of() : List.of(editors.split("\n"));
    Audience audience = Audience.PRIVATE;
    List<Grant> grants = new ArrayList<>();
    for (String line : List.of(readers.split("\n"))) {
      switch (line) {
        case PRIVATE_LINE -> audience = Audience.PRIVATE;
        case EVERYONE_LINE -> audience = Audience.EVERYONE;
        default -> {
          boolean user = line.startsWith(USER_PREFIX);
          String id = user ? line.substring(USER_PREFIX.length()) : line;
          grants.add(new Grant(user, id, editorLines.contains(line)));
        }
      }
    }
    return new Sharing(audience, grants);
  }

  public @Nullable String readersColumn() {
    if (equals(OPEN)) {
      return null;
    }
    String audienceLine = audience == Audience.PRIVATE ? PRIVATE_LINE : EVERYONE_LINE;
    return String.join(
        "\n", Stream.concat(grants.stream().map(Grant::line), Stream.of(audienceLine)).toList());
  }

  public @Nullable String editorsColumn() {
    List<String> lines = grants.stream().filter(Grant::editor).map(Grant::line).toList();
    return lines.isEmpty() ? null : String.join("\n", lines);
  }
}
