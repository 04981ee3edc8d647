package dev.weir.engine.dialect;

import dev.weir.engine.analyzer.command.ColumnCommand;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.sql.TypeName;
import dev.weir.types.PgType;
import dev.weir.types.SizedType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Gives the columns that one command declares with a length or a precision a {@link SizedType}. */
final class ColumnSizes {
  private final boolean declaresColumns;
  private final Set<String> warnings = new LinkedHashSet<>();

  ColumnSizes(Command command) {
    this.declaresColumns =
        command instanceof TableCommand.CreateTable
            || (command instanceof ColumnCommand && !changesField(command));
  }

  private static boolean changesField(Command command) {
    return command instanceof ColumnCommand.ChangeField
        || (command instanceof ColumnCommand.AlterColumns alter
            && alter.changes().stream().anyMatch(ColumnSizes::changesField));
  }

  /**
   * Returns a type in DuckDB's dialect. PostgreSQL too ignores the size of a function's parameter.
   */
  String rewrite(String written) {
    if (!declaresColumns) {
      return written;
    }
    if (written.equals("smallserial") || written.equals("serial2")) {
      return "pg_catalog.serial2";
    }
    TypeName type = TypeName.parse(written);
    SizedType sized = SizedType.ofPostgres(type);
    if (sized == null) {
      if (hasSizedMember(type)) {
        warnings.add(
            "The length, precision or range in "
                + written
                + " has no effect: only a whole column can have one.");
      }
      return written;
    }
    if (sized.type() == PgType.BPCHAR && sized.size() > 1) {
      warnings.add(
          "A char(n) column returns its values without padding, and a string with trailing spaces equals none of them.");
    }
    return sized.name();
  }

  private static boolean hasSizedMember(TypeName type) {
    return type.members().stream()
        .map(TypeName.Member::type)
        .anyMatch(member -> SizedType.ofPostgres(member) != null || hasSizedMember(member));
  }

  List<String> warnings() {
    return List.copyOf(warnings);
  }
}
