import { tokenizeSql } from '../../ui/sql.ts';

/** Splits a script at semicolons, except those in strings, quoted identifiers and comments. */
export function statementsOf(sql: string): string[] {
  const statements: string[] = [];
  let current = '';
  let hasCode = false;
  const end = () => {
    if (hasCode) statements.push(current.trim());
    current = '';
    hasCode = false;
  };
  for (const { text, kind } of tokenizeSql(sql)) {
    if (kind !== '' || text.startsWith('"')) {
      current += text;
      hasCode ||= kind !== 'co';
      continue;
    }
    const parts = text.split(';');
    for (const [i, part] of parts.entries()) {
      if (i > 0) end();
      current += part;
      hasCode ||= part.trim() !== '';
    }
  }
  end();
  return statements;
}

/** Whether `sql` still contains the text that was run, as whole statements or as part of one. */
export function stillContains(sql: string, ran: string): boolean {
  const statements = statementsOf(sql);
  return statementsOf(ran).every((item) =>
    statements.some((statement) => statement === item || statement.indexOf(item) > 0),
  );
}
