/** An option of a file as the form has it. Names are those of the server. */
export interface FileOption {
  name: string;
  label: string;
  /** Absent: any text. */
  choices?: (readonly [value: string, title: string])[];
  /** An example of another value that may be written. */
  example?: string;
  /** Formats that it is for; absent: every one but Parquet. */
  formats?: string[];
}

const TEXT = ['csv'];
const ROWS = ['csv', 'xlsx'];

/** How the file is written, most used first. */
export const READING: FileOption[] = [
  { name: 'sheet', label: 'Sheet', formats: ['xlsx'] },
  {
    name: 'header',
    label: 'Names of columns',
    choices: [
      ['true', 'above the rows'],
      ['false', 'not in the file'],
    ],
    formats: ROWS,
  },
  {
    name: 'delimiter',
    label: 'Delimiter',
    choices: [
      [',', 'comma'],
      [';', 'semicolon'],
      ['\\t', 'tab'],
      ['|', 'bar |'],
    ],
    example: '::',
    formats: TEXT,
  },
  {
    name: 'encoding',
    label: 'Character set',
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
    label: 'Decimal sign',
    choices: [
      ['point', 'point, 1.5'],
      ['comma', 'comma, 1,5'],
    ],
  },
  {
    name: 'dateFormat',
    label: 'Dates',
    choices: [
      ['dmy', 'day, month, year'],
      ['mdy', 'month, day, year'],
      ['ymd', 'year, month, day'],
    ],
    example: '%d.%m.%Y',
  },
  { name: 'timestampFormat', label: 'Times with a date', example: '%d.%m.%Y %H:%M' },
  { name: 'null', label: 'Missing value', choices: [['', 'also an empty text']], example: 'n/a' },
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
    label: 'Before a quote inside',
    choices: [
      ['"', '"'],
      ['\\', '\\'],
      ['', 'nothing'],
    ],
    formats: TEXT,
  },
  { name: 'comment', label: 'Remarks begin with', example: '#', formats: TEXT },
  { name: 'skip', label: 'Lines to leave out above', example: '2', formats: ROWS },
  { name: 'headerLine', label: 'Header line', example: '3', formats: ROWS },
  { name: 'skipAfterHeader', label: 'Rows to skip below the header', example: '1', formats: ROWS },
  { name: 'skipFooter', label: 'Rows to skip at the end', example: '1', formats: ROWS },
  {
    name: 'totals',
    label: 'Rows of totals',
    choices: [
      ['skip', 'leave out'],
      ['keep', 'load as data'],
    ],
    formats: ROWS,
  },
  { name: 'nullValues', label: 'Several missing values', example: 'n/a,-' },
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

/** What happens to rows that do not fit. */
export const LOADING: FileOption[] = [
  {
    name: 'onError',
    label: 'A row that cannot be read',
    choices: [
      ['fail', 'refuses the file'],
      ['report', 'is left out and reported'],
    ],
  },
  {
    name: 'onConflict',
    label: 'A row whose key is there',
    choices: [
      ['error', 'refuses the file'],
      ['replace', 'replaces the old row'],
    ],
    formats: ['csv', 'json', 'xlsx', 'parquet'],
  },
  {
    name: 'generateKey',
    label: 'Number the rows in',
    example: 'name of the key column',
    formats: ['csv', 'json', 'xlsx', 'parquet'],
  },
];

const TABLE_IS_THERE = ['onConflict', 'generateKey'];

/** The options that say something about such a file; `sheets` are those of a workbook. */
export const optionsFor = (all: FileOption[], format: string, tableIsThere: boolean, sheets: string[] = []) =>
  all
    .filter(
      ({ name, formats }) =>
        (formats ?? ['csv', 'json', 'xlsx']).includes(format) &&
        (tableIsThere || !TABLE_IS_THERE.includes(name)),
    )
    .map((option) =>
      option.name === 'sheet'
        ? { ...option, choices: sheets.map((sheet) => [sheet, sheet] as const) }
        : option,
    );
