import { describe, expect, it } from 'vitest';
import { WeirError } from '../../api/client.ts';
import type { NotebookCell, NotebookSpec } from '../../api/types.ts';
import { mentionAt, splitMentions, threadsOf } from './comments.ts';
import { fromJupyter, toJupyter, toMarkdown } from './importExport.ts';
import { merge, mergeText } from './merge.ts';
import {
  addCell,
  cellTitle,
  changesBetween,
  emptyCell,
  moveCell,
  normalize,
  removeCell,
  renameCell,
  resourceOf,
  textOf,
} from './notebook.ts';
import { type CellResult, relocateError } from './results.ts';

const query = (name: string, sql = `SELECT '${name}'`): NotebookCell => ({ name, type: 'Query', sql });
const text = (name: string, content: string): NotebookCell => ({ name, type: 'Text', text: content });
const chart = (name: string, of: string): NotebookCell => ({
  name,
  type: 'Chart',
  chart: { query: of, type: 'Table' },
});
const spec = (...cells: NotebookCell[]): NotebookSpec => ({
  title: 'T',
  warehouseRef: { name: 'local' },
  namespace: 'default',
  cells,
});
const names = ({ cells }: NotebookSpec) => cells.map((cell) => cell.name);

describe('comments', () => {
  const comment = (id: string, thread: string, cell: string) => ({
    id,
    thread,
    cell,
    author: 'ana',
    text: '',
    writtenEpochMillis: 1,
    resolvedBy: null,
    deletable: false,
  });

  it('should be grouped by cell, with their replies', () => {
    const threads = threadsOf([comment('1', '1', 'a'), comment('2', '2', 'b'), comment('3', '1', 'a')]);
    expect([...threads.keys()]).toEqual(['a', 'b']);
    expect(threads.get('a')?.map(({ replies }) => replies.map(({ id }) => id))).toEqual([['3']]);
  });

  it('should detect a mention after @', () => {
    expect(mentionAt('hi @be', 6)).toBe('be');
    expect(mentionAt('@', 1)).toBe('');
    expect(mentionAt('me@example.com', 14)).toBeNull();
    expect(mentionAt('@ben ', 5)).toBeNull();
    expect(splitMentions('Right, @ben?')).toEqual(['Right, ', '@ben', '?']);
  });
});

describe('cells', () => {
  it('should describe the differences between two versions', () => {
    const old = spec(query('a'), query('b'), query('c'));
    const now = { ...spec(query('b'), query('a', 'SELECT 2'), text('d', '# New')), title: 'U' };
    expect(changesBetween(old, now)).toEqual([
      'The title was changed to “U”',
      'Cell “a” was changed',
      'Cell “New” was added',
      'Cell “c” was removed',
      'Cells were moved',
    ]);
    expect(changesBetween(now, now)).toEqual([]);
  });

  it('should title a text cell by its heading', () => {
    expect(cellTitle(text('a', 'x\n## Why *this*'))).toBe('Why *this*');
    expect(cellTitle(query('a'))).toBe('a');
  });

  it('should keep a chart below its query', () => {
    const start = spec(query('a'), chart('c', 'a'), query('b'));
    expect(names(moveCell(start, 'a', 2))).toEqual(['b', 'a', 'c']);
    expect(moveCell(start, 'c', 0)).toBe(start);
    expect(names(moveCell(start, 'b', 0))).toEqual(['b', 'a', 'c']);
    expect(names(removeCell(start, 'a'))).toEqual(['b']);
    expect(names(removeCell(spec(query('a')), 'a'))).toEqual(['query']);
  });

  it('should have unique names, which charts follow on rename', () => {
    const added = addCell(spec(query('query')), emptyCell('Query'), 1);
    expect(added.name).toBe('query-2');
    const renamed = renameCell(spec(query('a'), chart('c', 'a')), 'a', 'By hour!');
    expect(renamed.name).toBe('by-hour');
    expect(renamed.spec.cells[1]?.chart?.query).toBe('by-hour');
  });

  it('should store an empty cell as a line break', () => {
    const { cells } = resourceOf('ops~x', spec(emptyCell('Text'))).spec;
    expect(cells[0]?.text).toBe('\n');
    expect(cells[0] && textOf(cells[0])).toBe('');
  });

  it('should retain the values of a structured query that differ from their absence', () => {
    const structuredQuery = { measures: [{ aggregate: 'Count' as const }], totals: { subtotals: false } };
    const cell = { name: 'c', type: 'Chart', chart: { query: 'a', type: 'Table', structuredQuery } } as const;
    expect(normalize(spec(query('a'), cell)).cells[1]).toEqual(cell);
  });

  it('should map an error to its position in the cell', () => {
    const error = new WeirError(400, { code: 'SYNTAX_ERROR', message: 'No', line: 2, column: 40 });
    expect(relocateError(error, '-- x\nSELECT', 30).column).toBe(10);
    expect(relocateError(error, '-- x\nSELECT', 50)).toMatchObject({
      line: null,
      message: expect.stringMatching(/reads: No/),
    });
    expect(relocateError(error, 'SELECT\n1', 30)).toBe(error);
  });
});

describe('two versions', () => {
  it('should merge both edits of one text', () => {
    expect(mergeText('SELECT a FROM t', 'SELECT a, b FROM t', 'SELECT a FROM t LIMIT 1')).toBe(
      'SELECT a, b FROM t LIMIT 1',
    );
    expect(mergeText('ab', 'ab!', 'ab?')).toBe('ab!?');
    expect(mergeText('abc', 'aXc', 'aYc')).toBeNull();
  });

  it('should lose no edit', () => {
    const base = spec(query('a', 'SELECT 1'), query('b'), text('c', 'x'), query('gone'));
    const mine = spec(query('a', 'SELECT 2'), query('new'), query('b'), query('gone', 'SELECT 9'));
    const theirs = { ...spec(query('b'), query('a', 'SELECT 3'), text('c', 'x')), title: 'U' };
    const { spec: both, notes } = merge(base, mine, theirs);
    expect(both.title).toBe('U');
    expect(both.cells.map((cell) => [cell.name, cell.sql])).toEqual([
      ['b', "SELECT 'b'"],
      ['gone', 'SELECT 9'],
      ['a', 'SELECT 2'],
      ['a-2', 'SELECT 3'],
      ['new', "SELECT 'new'"],
    ]);
    expect(notes).toHaveLength(2);
  });

  it('should keep the query of a chart that one user added while another removed the query', () => {
    const base = spec(query('a'), query('b'));
    const { spec: both } = merge(base, spec(query('a'), chart('c', 'a'), query('b')), spec(query('b')));
    expect(names(both)).toEqual(['a', 'c', 'b']);
  });
});

describe('files', () => {
  const result = {
    columns: [{ name: 'n|m', type: 'VARCHAR', nullable: true }],
    rows: [['<b>a\nb']],
    status: { submittedEpochMillis: 0 },
  } as unknown as CellResult;
  const whole: NotebookSpec = {
    ...spec(text('intro', 'Hello'), query('a', 'SELECT $p'), chart('c', 'a')),
    parameters: [{ name: 'p', type: 'Number', default: '1' }],
  };

  it('should export Markdown with escaped results', () => {
    const markdown = toMarkdown(whole, (name) => (name === 'a' ? result : undefined));
    expect(markdown).toContain('# T\n\n- `$p`: 1\n\nHello\n\n```sql\nSELECT $p\n```');
    expect(markdown).toContain('| n\\|m |\n| --- |\n| \\<b>a b |');
  });

  it('should round-trip through Jupyter', () => {
    const { title, ...back } = fromJupyter(toJupyter(whole, () => result));
    expect([title, normalize({ ...whole, ...back })]).toEqual(['T', whole]);
  });

  it('should import statements and text from Jupyter, but no outputs', () => {
    const cells = [
      { cell_type: 'markdown', source: ['# Hi\n', 'there'] },
      {
        cell_type: 'code',
        source: '%%sql late << \nSELECT 1',
        outputs: [{ data: { 'text/html': '<script>' } }],
      },
      { cell_type: 'code', source: '%sql SELECT 2' },
      { cell_type: 'code', source: 'print(1)' },
    ];
    const imported = fromJupyter(JSON.stringify({ nbformat: 4, cells }));
    expect(imported.cells).toEqual([
      text(
        'import-notes',
        '### Import from Jupyter\n\n- Cell 4 (`text-2`): Python code is imported as text and does not run',
      ),
      text('text', '# Hi\nthere'),
      query('late', 'SELECT 1'),
      query('query', 'SELECT 2'),
      text('text-2', '```python\nprint(1)\n```'),
    ]);
  });

  it('should explain why a file is invalid', () => {
    expect(() => fromJupyter('x')).toThrow(/not valid JSON/);
    expect(() => fromJupyter('{"nbformat": 3}')).toThrow(/save it once/);
    const long = { cells: [{ cell_type: 'markdown', source: 'x'.repeat(5_000_000) }] };
    expect(() => fromJupyter(JSON.stringify(long))).toThrow(/Cell 1 has 5,000,000 characters/);
  });
});
