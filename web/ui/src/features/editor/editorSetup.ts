import {
  acceptCompletion,
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
  closeCompletion,
  completionKeymap,
  currentCompletions,
  moveCompletionSelection,
  selectedCompletion,
} from '@codemirror/autocomplete';
import {
  defaultKeymap,
  history,
  historyKeymap,
  indentWithTab,
  toggleTabFocusMode,
} from '@codemirror/commands';
import {
  keywordCompletionSource,
  SQLDialect,
  type SQLNamespace,
  schemaCompletionSource,
} from '@codemirror/lang-sql';
import { bracketMatching, HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { type Diagnostic, linter, setDiagnostics } from '@codemirror/lint';
import { Compartment, EditorState, type Extension } from '@codemirror/state';
import {
  drawSelection,
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  highlightSpecialChars,
  keymap,
  lineNumbers,
  placeholder,
} from '@codemirror/view';
import { tags } from '@lezer/highlight';
import type { Catalog, ErrorDetail } from '../../api/types.ts';
import { FUNCTIONS, KEYWORDS } from '../../ui/sql.ts';
import { columnCompletion } from './columnCompletion.ts';
import { afterParsing } from './parsedCompletion.ts';

const colors = HighlightStyle.define([
  { tag: [tags.keyword, tags.operatorKeyword, tags.modifier], color: 'var(--code-kw)', fontWeight: '600' },
  { tag: [tags.string, tags.special(tags.string)], color: 'var(--code-str)' },
  { tag: [tags.number, tags.bool, tags.null], color: 'var(--code-num)' },
  { tag: [tags.comment, tags.lineComment, tags.blockComment], color: 'var(--code-com)' },
  {
    tag: [tags.standard(tags.name), tags.function(tags.variableName), tags.typeName],
    color: 'var(--code-fn)',
  },
]);

/** The theme of all code editors. */
export const editorTheme = EditorView.theme({
  '&': { height: '100%', fontSize: '12.5px', backgroundColor: 'var(--surface)', color: 'var(--text)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': {
    fontFamily: 'var(--mono)',
    lineHeight: '20px',
    fontVariantLigatures: 'none',
    fontFeatureSettings: '"calt" 0',
  },
  '.cm-content': { padding: '8px 0', caretColor: 'var(--accent-text)' },
  '.cm-cursor': { borderLeftColor: 'var(--accent-text)', borderLeftWidth: '1.5px' },
  '.cm-gutters': { backgroundColor: 'var(--surface)', color: 'var(--text-3)', border: '0' },
  '.cm-lineNumbers .cm-gutterElement': { minWidth: '40px', padding: '0 12px 0 8px' },
  // Translucent, because the selection is rendered below the active line.
  '.cm-activeLine, .cm-activeLineGutter': {
    backgroundColor: 'color-mix(in srgb, var(--sunken) 45%, transparent)',
  },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': {
    backgroundColor: 'var(--accent-soft)',
  },
  '.cm-placeholder': { color: 'var(--text-3)' },
  '.cm-matchingBracket, &.cm-focused .cm-matchingBracket': {
    backgroundColor: 'var(--hover)',
    outline: '1px solid var(--line-2)',
  },
  '.cm-tooltip': {
    backgroundColor: 'var(--surface)',
    color: 'var(--text)',
    border: '1px solid var(--line)',
    borderRadius: 'var(--r3)',
    boxShadow: 'var(--shadow-pop)',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': {
    fontFamily: 'var(--sans)',
    fontSize: '12px',
    maxHeight: '240px',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '3px 10px', display: 'flex', gap: '12px' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': {
    backgroundColor: 'var(--accent-soft)',
    color: 'var(--text)',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > completion-section': {
    padding: '3px 10px',
    borderBottom: '1px solid var(--line)',
    color: 'var(--text-3)',
    opacity: '1',
  },
  '.cm-tooltip.cm-completionInfo': { fontFamily: 'var(--mono)', fontSize: '12px', whiteSpace: 'pre-wrap' },
  '.cm-completionDetail': { marginLeft: 'auto', color: 'var(--text-3)', fontStyle: 'normal' },
  '.cm-completionMatchedText': { textDecoration: 'none', fontWeight: '650' },
  '.cm-diagnostic': { fontFamily: 'var(--sans)', fontSize: '12px', padding: '6px 10px' },
  '.cm-diagnostic-error': { borderLeft: '3px solid var(--bad)' },
  '.cm-lintRange-error': {
    backgroundImage: 'none',
    textDecoration: 'underline wavy var(--bad)',
    textDecorationSkipInk: 'none',
    textUnderlineOffset: '3px',
  },
});

/** Builds the completion schema: namespaces, their tables and their columns. */
export function completionSchema(catalog: Catalog | undefined): SQLNamespace {
  return Object.fromEntries(
    (catalog?.namespaces ?? []).map((ns) => [
      ns.name,
      Object.fromEntries(
        ns.tables.map((table) => [
          table.name,
          table.columns.map((column) => ({
            label: column.name,
            type: 'property',
            detail: column.type.toLowerCase(),
          })),
        ]),
      ),
    ]),
  );
}

/** An approximation of the dialect for highlighting and completion. Only the engine validates SQL. */
const DIALECT = SQLDialect.define({
  keywords: KEYWORDS.join(' ').toLowerCase(),
  builtin: FUNCTIONS.join(' '),
  types:
    'bigint blob boolean char decimal double float integer interval json real smallint struct text time timestamp timestamptz tinyint uuid varchar',
  doubleQuotedStrings: false,
  doubleDollarQuotedStrings: true,
  operatorChars: '+-*/<>=~!@#%^&|?:',
  specialVar: '$?',
});

const language = new Compartment();

function sqlLanguage(catalog: Catalog | undefined, namespace = 'default'): Extension {
  const names = { dialect: DIALECT, schema: completionSchema(catalog), defaultSchema: namespace };
  const sources = [
    afterParsing(schemaCompletionSource(names)),
    afterParsing(keywordCompletionSource(DIALECT, true)),
    columnCompletion(catalog, namespace),
  ];
  return [DIALECT.language, sources.map((autocomplete) => DIALECT.language.data.of({ autocomplete }))];
}

export interface EditorCallbacks {
  change: (text: string) => void;
  /** Called with the selected text, or an empty string if nothing is selected. */
  select?: (text: string) => void;
  run: () => void;
  cancel: () => void;
}

/** Wraps a callback as a command that always consumes its key. */
const command = (run: () => void) => () => {
  run();
  return true;
};

/** Tab accepts the selected completion, or the first if none is selected. */
function complete(view: EditorView): boolean {
  // The list is usable while a slow source is still pending.
  if (currentCompletions(view.state).length === 0) return false;
  if (selectedCompletion(view.state) === null) moveCompletionSelection(true)(view);
  return acceptCompletion(view);
}

export const selectedText = ({ state }: EditorView) =>
  state.selection.ranges.map((range) => state.sliceDoc(range.from, range.to)).join('\n');

/** Creates a SQL editor in `parent`. The given extensions take precedence over the defaults. */
export function createEditor(
  parent: HTMLElement,
  text: string,
  catalog: Catalog | undefined,
  callbacks: EditorCallbacks,
  extensions: Extension = [],
): EditorView {
  const own = keymap.of([
    {
      key: 'Mod-Enter',
      run: (view) => {
        closeCompletion(view);
        callbacks.run();
        return true;
      },
    },
    { key: 'Ctrl-.', run: command(callbacks.cancel) },
    { key: 'Tab', run: complete },
    { key: 'Ctrl-m', run: toggleTabFocusMode },
  ]);
  return new EditorView({
    parent,
    state: EditorState.create({
      doc: text,
      extensions: [
        extensions,
        own,
        lineNumbers(),
        highlightActiveLine(),
        highlightActiveLineGutter(),
        highlightSpecialChars(),
        history(),
        drawSelection(),
        bracketMatching(),
        closeBrackets(),
        // Preselect no completion, so that Enter does not accept one by accident.
        autocompletion({ icons: false, selectOnOpen: false, interactionDelay: 0 }),
        syntaxHighlighting(colors),
        editorTheme,
        linter(null),
        language.of(sqlLanguage(catalog)),
        placeholder('Write SQL. Ctrl+Space completes, Ctrl+Enter runs.'),
        keymap.of([
          ...closeBracketsKeymap,
          ...completionKeymap,
          ...defaultKeymap,
          ...historyKeymap,
          indentWithTab,
        ]),
        // axe counts a scrolling editor as reachable by keyboard only if it has an explicit tabindex.
        EditorView.contentAttributes.of({
          'aria-label': 'SQL editor. Ctrl+M lets Tab move the focus.',
          tabindex: '0',
        }),
        EditorView.updateListener.of((update) => {
          if (update.docChanged) callbacks.change(update.state.doc.toString());
          if (update.selectionSet || update.docChanged) callbacks.select?.(selectedText(update.view));
        }),
      ],
    }),
  });
}

export function setCatalog(view: EditorView, catalog: Catalog | undefined, namespace?: string) {
  view.dispatch({ effects: language.reconfigure(sqlLanguage(catalog, namespace)) });
}

/** Converts the position of a server error to an editor range, clamped to the text. */
export function errorRange(
  view: EditorView,
  error: Pick<ErrorDetail, 'line' | 'column' | 'length'>,
): { from: number; to: number } {
  const { doc } = view.state;
  const line = doc.line(Math.min(Math.max(error.line ?? 1, 1), doc.lines));
  const from = Math.min(line.from + Math.max((error.column ?? 1) - 1, 0), line.to);
  const to = Math.min(from + Math.max(error.length ?? 1, 1), doc.length);
  // Underline the last character for an error at the end of the text, so that it is visible.
  return from === to && from > line.from ? { from: from - 1, to } : { from, to };
}

export function showError(view: EditorView, error: ErrorDetail | null) {
  const diagnostics: Diagnostic[] = [];
  if (error && error.line != null) {
    const message = error.hint ? `${error.message}\n${error.hint}` : error.message;
    diagnostics.push({ ...errorRange(view, error), severity: 'error', message });
  }
  view.dispatch(setDiagnostics(view.state, diagnostics));
}

export function insertText(view: EditorView, text: string) {
  view.dispatch(view.state.replaceSelection(text));
  view.focus();
}
