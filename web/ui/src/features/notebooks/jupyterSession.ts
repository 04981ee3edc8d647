import { quoteIdentifier } from '../../ui/sql.ts';
import { leadingTrivia, tokenizeSql } from '../../ui/sqlLexer.ts';
import type { Parameter } from './notebook.ts';

const PARAMETERS_MAX = 50;
const ASSIGNMENT = /^([A-Za-z_]\w*)\s*=\s*(?:'([^'\\]*)'|"([^"\\]*)"|(-?\d+(?:\.\d+)?))\s*(?:#.*)?$/;
const TEMPLATE = /\{\{\s*(\w+)\s*\}\}/g;
/** One leading argument of `%sql`: `--save name`, another option, `name <<` or a connection URL. */
const ARGUMENT =
  /^[^\S\n]*(?:(?:--save|-S)[ =]+(\w+)|(?:--with|-w)[ =]+\w+|(--(?:alias|section|interact) \S+|-[As] \S+|--no-execute|-N\b)|(--?[A-Za-z][\w-]*)|(\w+)\s*=?\s*<<|([\w+]+:\/\/\S*))/;

/** A JupySQL or ipython-sql magic, split into its arguments and its statement. */
export interface Magic {
  sql: string;
  /** The name under which later cells read the statement; empty if it has none. */
  name: string;
  notes: string[];
  /** An option that changes what the magic does, such as `--persist`. */
  unsupported?: string | undefined;
}

/** Parses a cell that is one `%%sql` or `%sql` magic; null for other code. */
export function parseMagic(source: string): Magic | null {
  const cell = /^\s*%%sql\b/.exec(source);
  const line = /^\s*(?:(\w+)\s*=\s*)?%sql\b(?=(?:.*\\\n)*.*\s*$)/.exec(source);
  const head = cell ?? line;
  if (!head) return null;
  const magic: Magic = { sql: '', name: line?.[1] ?? '', notes: [] };
  let rest = source.slice(head[0].length);
  if (line) rest = rest.replaceAll('\\\n', '\n');
  for (let found = ARGUMENT.exec(rest); found; found = ARGUMENT.exec(rest)) {
    const [whole, saved, ignored, unsupported, variable, connection] = found;
    magic.name = saved ?? (magic.name || (variable ?? ''));
    magic.unsupported ??= unsupported;
    if (ignored) magic.notes.push(`the option \`${ignored}\` is not translated`);
    if (connection) magic.notes.push('its connection is not imported; queries run on this warehouse');
    rest = rest.slice(whole.length);
  }
  const alias = /^[^\S\n]+(?!(?:select|with|from|show|describe|explain|values)\b)(\w+)[^\S\n]*(?:\n|$)/i.exec(
    rest,
  );
  if (alias)
    magic.notes.push(`the connection \`${alias[1]}\` is not imported; queries run on this warehouse`);
  return { ...magic, sql: rest.slice(alias?.[0].length ?? 0).replace(/^[^\S\n]*\n?/, '') };
}

/** Returns SQL with a space in place of each string and comment. */
const codeOf = (sql: string) =>
  tokenizeSql(sql)
    .map(({ text, kind }) => (kind === 'STRING' || kind === 'COMMENT' ? ' ' : text))
    .join('');

interface Snippet {
  /**
   * The name of the imported cell that holds the statement; null if the statement could not be translated.
   */
  cell: string | null;
  sql: string;
  /** The saved statements that this statement referenced when it was saved, by name. */
  reads: Map<string, Snippet>;
}

/**
 * Simulates the variables and saved SQL statements of a Jupyter kernel while the cells are imported from top
 * to bottom.
 */
export class JupyterSession {
  readonly parameters: Parameter[] = [];
  private readonly variables = new Map<string, { value: string; type: 'Text' | 'Number' }>();
  private readonly snippets = new Map<string, Snippet>();

  get hasVariables(): boolean {
    return this.variables.size > 0;
  }

  /** Records literal assignments, and forgets every variable and snippet that other code may change. */
  runPython(source: string): void {
    for (const line of source.replace(/("""|''')[\s\S]*?\1/g, '...').split('\n')) {
      const [, name, single, double, number] = ASSIGNMENT.exec(line) ?? [];
      if (name)
        this.variables.set(name, {
          value: single ?? double ?? number ?? '',
          type: number ? 'Number' : 'Text',
        });
      else {
        const targets = /^.*[^=!<>]=(?!=)|\bfor\b.*\bin\b|\b(?:as|import|del)\b.*/.exec(line)?.[0] ?? '';
        for (const word of targets.match(/\w+/g) ?? []) this.variables.delete(word);
        const saved = /%sql\b.*(?:--save|-S)[ =]+(\w+)/.exec(line)?.[1];
        if (saved) this.save(saved, null, '');
      }
    }
  }

  /** The parameter that holds a variable's current value. A reassigned variable gets another parameter. */
  private parameter(variable: string): string | undefined {
    const known = this.variables.get(variable);
    if (!known || known.value === '' || known.value.length > 1000) return undefined;
    const base = variable.toLowerCase().replace(/^_+/, 'p_').slice(0, 40);
    for (let i = 1; i <= PARAMETERS_MAX; i++) {
      const name = i === 1 ? base : `${base}_${i}`;
      const taken = this.parameters.find((each) => each.name === name);
      if (taken && (taken.default !== known.value || taken.type !== known.type)) continue;
      if (!taken && this.parameters.length === PARAMETERS_MAX) break;
      if (!taken) this.parameters.push({ name, type: known.type, default: known.value });
      return `$${name}`;
    }
    return undefined;
  }

  /**
   * Replaces `{{variable}}` templates with query parameters, or with the variable's value where SQL allows no
   * parameter. Returns null if a value is unknown.
   */
  expand(sql: string, notes: string[]): string | null {
    let before = '';
    const pieces = tokenizeSql(sql).map(({ text, kind }) => {
      const whole = kind === 'STRING' ? /^'\{\{\s*(\w+)\s*\}\}'$/.exec(text)?.[1] : undefined;
      const compared = whole && /^[=<>]$/.test(before) && this.variables.get(whole)?.type === 'Text';
      const single = kind === 'STRING' ? /(?:(?<!\{)\{|\$)(\w+)/.exec(text)?.[1] : undefined;
      if (single && this.variables.has(single))
        notes.push(`\`${single}\` in ${text} is text; ipython-sql would expand it`);
      if (kind !== 'WHITESPACE') before = text;
      if (kind === 'COMMENT') return text.replace(TEMPLATE, '$1');
      return (compared && this.parameter(whole)) || text;
    });
    const code = codeOf(sql);
    for (const [, name = ''] of code.matchAll(/(?<![:\w]):(\w+)/g))
      if (this.variables.has(name)) notes.push(`the parameter \`:${name}\` is not translated`);
    if (/;\s*[^\s;]/.test(code))
      notes.push('it has several statements, but a cell runs one; split it into several cells');
    const expanded = pieces.join('').replace(TEMPLATE, (template, name: string) => {
      const value = this.variables.get(name)?.value;
      if (value !== undefined) notes.push(`\`${name}\` is replaced with its value`);
      return value ?? template;
    });
    return /\{[{%]/.test(expanded) && /\{\{[^}]*\}\}|\{%/.test(expanded) ? null : expanded;
  }

  private readBy(sql: string, own: string): Map<string, Snippet> {
    const code = codeOf(sql).replaceAll('"', ' ');
    const isRead = (name: string) =>
      new RegExp(`(\\bfrom|\\bjoin|,)\\s*\\b${name}\\b(?!\\s*[.(])`, 'i').test(code) &&
      !new RegExp(`\\b${name}\\s+as\\s*\\(`, 'i').test(code);
    return new Map([...this.snippets].filter(([name]) => name !== own && isRead(name)));
  }

  private isCurrent({ reads }: Snippet): boolean {
    return [...reads].every(([name, read]) => this.snippets.get(name) === read && this.isCurrent(read));
  }

  /**
   * Resolves a statement's references to saved statements, using their latest definitions. Adds a common
   * table expression if the defining cell has a different name. Returns null if a definition was not
   * translated or is cyclic.
   */
  resolve(sql: string, own: string, path: string[] = []): string | null {
    const definitions: string[] = [];
    for (const [name, snippet] of this.readBy(sql, own)) {
      if (snippet.cell === null || path.includes(name)) return null;
      const table = snippet.cell.replaceAll('-', '_');
      const current = this.isCurrent(snippet);
      // JupySQL expands a snippet with the latest definitions of the snippets that it reads.
      const body = current
        ? `SELECT * FROM ${quoteIdentifier(table)}`
        : this.resolve(snippet.sql, name, [...path, name]);
      if (body === null) return null;
      if (!current || table !== name.toLowerCase())
        definitions.push(
          `${quoteIdentifier(name)} AS (${current ? body : `\n${body.replace(/;\s*$/, '')}\n`})`,
        );
    }
    if (definitions.length === 0) return sql;
    const comments = leadingTrivia(sql);
    const keyword = /^with\s+(?:recursive\s+)?/i.exec(sql.slice(comments.length))?.[0];
    const rest = sql.slice(comments.length + (keyword?.length ?? 0));
    return `${comments}${keyword ?? 'WITH '}${definitions.join(', ')}${keyword ? ',' : ''}\n${rest}`;
  }

  save(name: string, cell: string | null, sql: string): void {
    this.snippets.set(name, { cell, sql, reads: this.readBy(sql, name) });
  }
}
