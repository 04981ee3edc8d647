/** A file option in the upload form. `name` is the server's name for the option. */
export interface FileOption {
  name: string;
  label: string;
  /** The predefined values; undefined for a free-text option. */
  choices?: (readonly [value: string, title: string])[];
  /** An example of a custom value. */
  example?: string;
  /** The formats that the option applies to; by default, all except Parquet. */
  formats?: string[];
  /** Whether the option is shown before the user asks for more options. */
  common?: boolean;
}

const TEXT = ['csv'];
const ROWS = ['csv', 'xlsx'];

/** Options that describe the file's format, most common first. */
export const FORMAT_OPTIONS: FileOption[] = [
  { name: 'sheet', label: 'Sheet', formats: ['xlsx'], common: true },
  {
    name: 'header',
    label: 'Header row',
    choices: [
      ['true', 'yes'],
      ['false', 'no'],
    ],
    formats: ROWS,
    common: true,
  },
  {
    name: 'delimiter',
    label: 'Delimiter',
    choices: [
      [',', 'comma'],
      [';', 'semicolon'],
      ['\\t', 'tab'],
      ['|', 'pipe |'],
    ],
    example: '::',
    formats: TEXT,
    common: true,
  },
  {
    name: 'encoding',
    label: 'Encoding',
    choices: [
      ['utf-8', 'UTF-8'],
      ['windows-1252', 'Windows-1252'],
      ['utf-16', 'UTF-16'],
      ['shift_jis', 'Shift JIS'],
    ],
    example: 'iso-8859-2',
    formats: TEXT,
  },
  {
    name: 'decimal',
    label: 'Decimal separator',
    choices: [
      ['point', 'point, 1.5'],
      ['comma', 'comma, 1,5'],
    ],
  },
  {
    name: 'dateFormat',
    label: 'Date format',
    choices: [
      ['dmy', 'day, month, year'],
      ['mdy', 'month, day, year'],
      ['ymd', 'year, month, day'],
    ],
    example: '%d.%m.%Y',
  },
  { name: 'timestampFormat', label: 'Timestamp format', example: '%d.%m.%Y %H:%M' },
  {
    name: 'null',
    label: 'Null value',
    choices: [
      ['', 'empty string'],
      ['NULL', 'NULL'],
      ['\\N', '\\N'],
    ],
    example: 'n/a',
  },
  {
    name: 'quote',
    label: 'Quote',
    choices: [
      ['"', '"'],
      ["'", "'"],
      ['', 'none'],
    ],
    formats: TEXT,
  },
  {
    name: 'escape',
    label: 'Escape character',
    choices: [
      ['"', '"'],
      ['\\', '\\'],
      ['', 'none'],
    ],
    formats: TEXT,
  },
  { name: 'comment', label: 'Comment prefix', example: '#', formats: TEXT },
  { name: 'skip', label: 'Skip rows', example: '2', formats: ROWS },
  { name: 'headerLine', label: 'Header line', example: '3', formats: ROWS },
  { name: 'skipAfterHeader', label: 'Rows to skip below the header', example: '1', formats: ROWS },
  { name: 'skipFooter', label: 'Rows to skip at the end', example: '1', formats: ROWS },
  {
    name: 'totals',
    label: 'Total rows',
    choices: [
      ['skip', 'skip'],
      ['keep', 'load as data'],
    ],
    formats: ROWS,
  },
  { name: 'nullValues', label: 'Multiple null values', example: 'n/a,-' },
  { name: 'timeZone', label: 'Time zone', example: 'Europe/Oslo' },
  {
    name: 'format',
    label: 'Format',
    choices: [
      ['csv', 'CSV'],
      ['json', 'JSON'],
      ['xlsx', 'workbook'],
      ['parquet', 'Parquet'],
    ],
    formats: ['csv', 'json', 'xlsx', 'parquet'],
  },
];

/** Options that control how invalid and conflicting rows are handled. */
export const LOAD_OPTIONS: FileOption[] = [
  {
    name: 'onError',
    label: 'On invalid row',
    choices: [
      ['fail', 'reject the file'],
      ['report', 'skip and report the row'],
    ],
  },
  {
    name: 'onConflict',
    label: 'On duplicate key',
    choices: [
      ['error', 'reject the file'],
      ['replace', 'replace the existing row'],
    ],
    common: true,
    formats: ['csv', 'json', 'xlsx', 'parquet'],
  },
  {
    name: 'generateKey',
    label: 'Generate row numbers in',
    example: 'row_id',
    formats: ['csv', 'json', 'xlsx', 'parquet'],
  },
];

const EXISTING_TABLE_OPTIONS = ['onConflict', 'generateKey'];

/** Returns the options that apply to a file; `sheets` are the sheet names of a workbook. */
export const optionsFor = (all: FileOption[], format: string, tableExists: boolean, sheets: string[] = []) =>
  all
    .filter(
      ({ name, formats }) =>
        (formats ?? ['csv', 'json', 'xlsx']).includes(format) &&
        (tableExists || !EXISTING_TABLE_OPTIONS.includes(name)),
    )
    .map((option) =>
      option.name === 'sheet'
        ? { ...option, choices: sheets.map((sheet) => [sheet, sheet] as const) }
        : option,
    );

const EXTENSIONS: [RegExp, string][] = [
  [/\.(json|jsonl|ndjson)(\.gz|\.zst)?$/i, 'json'],
  [/\.xlsx?$/i, 'xlsx'],
  [/\.parquet$/i, 'parquet'],
];

/** Guesses the format of a file that has no preview, only to choose the options to show. */
export const formatByName = (fileName: string, binary: boolean) =>
  EXTENSIONS.find(([pattern]) => pattern.test(fileName))?.[1] ?? (binary ? 'parquet' : 'csv');
