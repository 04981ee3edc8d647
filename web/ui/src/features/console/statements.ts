import { sqlPieces } from '../../ui/sql.ts';

/** Splits a script at semicolons, except those in strings, quoted identifiers and comments. */
export function statementsOf(sql: string): string[] {
  const statements: string[] = [];
  let current = '';
  let said = false;
  const end = () => {
    if (said) statements.push(current.trim());
    current = '';
    said = false;
  };
  for (const { text, kind } of sqlPieces(sql)) {
    if (kind !== '' || text.startsWith('"')) {
      current += text;
      said ||= kind !== 'co';
      continue;
    }
    const parts = text.split(';');
    for (const [i, part] of parts.entries()) {
      if (i > 0) end();
      current += part;
      said ||= part.trim() !== '';
    }
  }
  end();
  return statements;
}

/** Whether `sql` still contains the text that was run, as whole statements or as part of one. */
export function stillHas(sql: string, ran: string): boolean {
  const statements = statementsOf(sql);
  return statementsOf(ran).every((one) =>
    statements.some((statement) => statement === one || statement.indexOf(one) > 0),
  );
}
