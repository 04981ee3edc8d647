/** Completion that needs more than the catalog: column values, models and snippets. */
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { EditorState, type Extension } from '@codemirror/state';
import type { ModelSummary } from '../../api/structured.ts';
import type { SavedQuery } from '../../api/types.ts';
import { exact, typeKind } from '../../ui/format.ts';
import { quoteIdentifier, stringLiteral } from '../../ui/sql.ts';
import { tokenizeSql } from '../../ui/sqlLexer.ts';
import { TEXT_MAX } from './columnCompletion.ts';
import { type ColumnValues, findColumn, loadValues } from './columnValues.ts';
import {
  CACHE_MILLIS,
  type EditorScope,
  loadModelFields,
  modelsRequest,
  savedQueriesRequest,
} from './editorScope.ts';
import { keywordOf, nameOf, surroundingsOf } from './relations.ts';
import { comparedColumn, type LiteralSite, literalAt } from './valueSite.ts';

type Completed = CompletionResult | null;
type Source = (context: CompletionContext, scope: EditorScope) => Completed | Promise<Completed>;

/** The pause in typing after which the server searches for a value. */
const DEBOUNCE_MILLIS = 250;
const SNIPPET_PREVIEW_MAX = 600;
const WORD = /[\w\u00c0-\uffff]*/;
const FAILURES = {
  unavailable: 'The cluster is suspended or cannot be reached. Running a query resumes a suspended cluster.',
  other: 'The values could not be read within the limits of completion.',
};

/** Returns options that replace the whole literal. They are already filtered and sorted. */
const literalResult = (site: LiteralSite, options: Completion[]): CompletionResult => ({
  from: site.from,
  to: site.to,
  options,
  filter: false,
});

function valuesHeader({ more, sampled }: ColumnValues): string {
  if (sampled !== null) return `Values in the first ${exact(sampled)} rows`;
  return more ? 'Most frequent values; type to find others' : 'Values';
}

async function valueOptions(context: CompletionContext, scope: EditorScope, site: LiteralSite) {
  const compared = comparedColumn(site.before);
  const column = compared && (await findColumn(scope, site.scopes, compared.parts));
  if (!compared || !column) return null;
  const pause = () =>
    new Promise<boolean>((done) => setTimeout(() => done(!context.aborted), DEBOUNCE_MILLIS));
  const found = await loadValues(scope, column, site.typed ?? '', pause);
  if (!found) return null;
  if (found.failure) return literalResult(site, [{ label: FAILURES[found.failure], apply: () => {} }]);
  const isBare = site.typed === null && ['number', 'boolean'].includes(typeKind(column.type));
  const section = valuesHeader(found);
  const options = found.values
    .filter(({ text }) => !compared.listed.includes(text))
    .map(({ text, rows }) => ({
      label: text || "''",
      apply: isBare && /^(-?[\d.]+|true|false)$/.test(text) ? text : stringLiteral(text),
      detail: `${exact(rows)} ${rows === 1 ? 'row' : 'rows'}`,
      section,
    }));
  return literalResult(site, options);
}

async function slugOptions({ client }: EditorScope, site: LiteralSite) {
  const models = await client.fetchQuery({ ...modelsRequest, staleTime: CACHE_MILLIS }).catch(() => []);
  const typed = (site.typed ?? '').toLowerCase();
  const options = models
    .filter(({ slug, title }) => `${slug}\n${title}`.toLowerCase().includes(typed))
    .map(({ slug, title }) => ({ label: slug, apply: stringLiteral(slug), detail: title }));
  return literalResult(site, options);
}

/** Completes the values of a compared column, and the slug in `MODEL('…')`. */
const literals: Source = (context, scope) => {
  const site = literalAt(context.state.doc.toString(), context.pos);
  if (!site || (site.typed === null && !context.explicit)) return null;
  if (site.before.slice(-2).map(keywordOf).join('') === 'MODEL(') return slugOptions(scope, site);
  return comparedColumn(site.before) && valueOptions(context, scope, site);
};

/** Returns the word before the cursor with its surroundings; null in a string, comment or parameter. */
function wordAt(context: CompletionContext) {
  const word = context.matchBefore(WORD);
  const { doc } = context.state;
  const last = tokenizeSql(doc.sliceString(0, context.pos)).at(-1);
  if (!word || (last && !['WORD', 'WHITESPACE', 'SYMBOL'].includes(last.kind))) return null;
  return { ...word, ...surroundingsOf(doc.sliceString(0, word.from), doc.sliceString(context.pos)) };
}

/** Completes `MODEL('slug')` in place of a table, and the fields and measures of the statement's models. */
const models: Source = (context, scope) => {
  const word = wordAt(context);
  if (!word) return null;
  const { from, before } = word;
  const previous = keywordOf(before.at(-1));
  const inMeasure = previous === '(' && keywordOf(before.at(-2)) === 'MEASURE';
  if (word.text === '' && !context.explicit && !inMeasure && previous !== '.') return null;
  if (previous === 'FROM' || previous === 'JOIN') {
    const options = (scope.client.getQueryData<ModelSummary[]>(modelsRequest.queryKey) ?? []).map(
      ({ slug, title }) => ({ label: `MODEL(${stringLiteral(slug)})`, detail: title, type: 'class' }),
    );
    return { from, options };
  }
  const owner = previous === '.' ? before.at(-2) : undefined;
  const visible = word.scopes.flat().filter(({ model }) => model !== undefined);
  if (visible.length === 0) return null;
  const optionsOf = async ({ model = '', alias }: (typeof visible)[number]): Promise<Completion[]> => {
    const { fields, measures } = await loadModelFields(scope, model);
    // After `join.`, only the columns of that join remain.
    const prefix = owner && nameOf(owner) !== alias ? `${nameOf(owner)}.` : '';
    const ofFields = fields
      .filter(({ name }) => name.toLowerCase().startsWith(prefix))
      .map(({ name, type }) => ({
        label: name.slice(prefix.length),
        apply: quoteIdentifier(name.slice(prefix.length)),
        detail: `${model} · ${type.toLowerCase()}`,
        boost: 1,
      }));
    const ofMeasures = measures.map(({ name }) => ({
      label: name,
      apply: inMeasure ? quoteIdentifier(name) : `MEASURE(${quoteIdentifier(name)})`,
      detail: `${model} · measure`,
      boost: 2,
    }));
    return [...(owner ? [] : ofMeasures), ...(inMeasure ? [] : ofFields)];
  };
  return Promise.all(visible.map(optionsOf)).then((all) => ({
    from,
    options: all.flat(),
    validFor: /^\w*$/,
  }));
};

/** Completes the title of a saved query to its SQL. */
const snippets: Source = (context, { client }) => {
  const saved = client.getQueryData<SavedQuery[]>(savedQueriesRequest.queryKey) ?? [];
  const word = saved.length > 0 ? wordAt(context) : null;
  if (!word || (word.text.length < 2 && !context.explicit) || word.before.at(-1)?.text === '.') return null;
  const options = saved.map(({ title, sql, owner }) => ({
    label: title,
    apply: sql,
    detail: owner,
    info: sql.length > SNIPPET_PREVIEW_MAX ? `${sql.slice(0, SNIPPET_PREVIEW_MAX)}…` : sql,
    // A section follows the options that have none, so a snippet never displaces a name.
    section: 'Snippets',
  }));
  return { from: word.from, options };
};

/** The completion sources, by name. */
export const SOURCES = { literals, models, snippets };

/** Returns the editor extension. `scope` is called for every completion. */
export function dataCompletion(scope: () => EditorScope): Extension {
  const { client } = scope();
  void client.prefetchQuery({ ...modelsRequest, staleTime: CACHE_MILLIS });
  void client.prefetchQuery({ ...savedQueriesRequest, staleTime: CACHE_MILLIS });
  const data = Object.values(SOURCES).map((source) => ({
    autocomplete: (context: CompletionContext) =>
      context.state.doc.length > TEXT_MAX ? null : source(context, scope()),
  }));
  return EditorState.languageData.of(() => data);
}
