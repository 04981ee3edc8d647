import { isTrivia, tokenizeSql } from '../../ui/sqlLexer.ts';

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
  for (const token of tokenizeSql(sql)) {
    if (token.text === ';') {
      end();
    } else {
      current += token.text;
      // An unclosed comment counts as code, so that the server reports it instead of it being skipped.
      hasCode ||= !isTrivia(token);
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
