import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useDeferredValue, useEffect, useState } from 'react';
import { loadCatalog, loadTable } from '../../api/index.ts';
import { type Answer, countRows, runStatement } from '../../api/run.ts';
import type { ChartSpec, ResultColumn } from '../../api/types.ts';
import { type ResultData, rowsToRender } from '../charts/data.ts';
import { type Kind, kindOf, lookOf, shapeOf, suggest } from './kinds.ts';
import { type Question, questionOf } from './question.ts';
import { answered, chartQuestion, measured, questionFor, questionShape } from './questionChart.ts';
import { firstQuestion, type KnownField, tablesOf } from './start.ts';

/** Debounce delay for typed SQL. Changes made with the builder's controls run immediately. */
const TYPING_MILLIS = 500;

/** Runs a chart's SQL whenever it changes. The previous rows remain until the new rows arrive. */
export function useRows(sql: string, namespace: string | undefined, chart: ChartSpec) {
  const rowsMax = rowsToRender(chart);
  return useQuery<Answer & ResultData>({
    queryKey: ['rows', namespace, sql, rowsMax],
    queryFn: async ({ signal }) => {
      const request = { sql, rowsMax, ...(namespace && { namespace }) };
      const answer = await runStatement(request, signal);
      const { truncated } = answer.status.stats;
      return { ...answer, truncated, totalRows: truncated ? await countRows(request, signal) : null };
    },
    enabled: sql.trim() !== '',
    placeholderData: (old) => old,
    staleTime: 60_000,
    retry: false,
  });
}

function useSettled(text: string, millis: number): string {
  const [settled, setSettled] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), millis);
    return () => clearTimeout(timer);
  }, [text, millis]);
  return settled;
}

/** Returns all tables and the columns of `table`, with value bounds once these have loaded. */
export function useFields(table: string | undefined) {
  const catalog = useQuery({ queryKey: ['catalog'], queryFn: loadCatalog });
  const tables = tablesOf(catalog.data);
  const choice = tables.find((t) => t.table === table);
  const info = useQuery({
    queryKey: ['table', choice?.namespace, choice?.name],
    queryFn: () => loadTable(choice?.namespace ?? '', choice?.name ?? ''),
    enabled: choice !== undefined,
  });
  const fields: KnownField[] = info.data?.columns ?? choice?.fields ?? [];
  return { tables, fields, error: catalog.error };
}

/** The state of the chart builder. It edits a builder query if the SQL can be parsed as one, else the SQL. */
export function useBuilder(initial: ChartSpec, namespace: string | undefined, isNew: boolean) {
  const [chart, setChart] = useState(initial);
  const [chosen, setChosen] = useState<Kind | null>(() => (isNew ? null : (kindOf(initial) ?? null)));
  const sql = chart.sql ?? '';
  const [byHand, setByHand] = useState(() => sql !== '' && questionOf(sql) === null);
  const question = byHand ? null : chartQuestion(chart);
  const { tables, fields, error } = useFields(question?.table);
  const settled = useSettled(sql, byHand ? TYPING_MILLIS : 0);
  const client = useQueryClient();
  const rows = useRows(useDeferredValue(settled), namespace, chart);
  const columns: ResultColumn[] = rows.data?.columns ?? [];
  const shape = question ? questionShape(question, fields) : shapeOf(columns);

  const ask = (next: Question, kind: Kind | null = chosen) =>
    setChart((old) => answered(old, next, fields, kind));
  const change = (part: Partial<ChartSpec>) => setChart((old) => ({ ...old, ...part }));

  // For custom SQL, derive the encoding from the result: initially, and when an encoded column disappears.
  const drawn = JSON.stringify(chart.encoding ?? {});
  useEffect(() => {
    if (!byHand || rows.isPlaceholderData || columns.length === 0) return;
    const { x, y = [], value, values = [] } = JSON.parse(drawn) as NonNullable<ChartSpec['encoding']>;
    const used = [x, ...y, value, ...values].filter((name): name is string => !!name);
    const there = used.every((name) => columns.some((column) => column.name === name));
    if (there && (used.length > 0 || chosen)) return;
    const now = shapeOf(columns);
    setChart((old) => ({ ...old, ...lookOf(chosen?.fits(now) ? chosen : suggest(now), now) }));
  }, [byHand, rows.isPlaceholderData, columns, drawn, chosen]);

  return {
    chart,
    change,
    question,
    ask,
    shape,
    rows,
    tables,
    fields,
    error,
    kind: kindOf(chart),
    /** Whether the result fits a kind, or the builder query can be adapted to fit it. */
    can: (kind: Kind) =>
      kind.fits(shape) ||
      (!!kind.measures &&
        !!question &&
        question.groups.length > 0 &&
        measured(question, fields) !== undefined),
    choose: (kind: Kind) => {
      setChosen(kind);
      if (question) ask(questionFor(kind, question, fields), kind);
      else change(lookOf(kind, shape));
    },
    /** Starts over with the default chart of a table. */
    chooseTable: async (table: string) => {
      const choice = tables.find((t) => t.table === table);
      if (!choice) return;
      // If the value bounds cannot be loaded, choose the default chart from the column types alone.
      const fresh: KnownField[] = await client
        .fetchQuery({
          queryKey: ['table', choice.namespace, choice.name],
          queryFn: () => loadTable(choice.namespace, choice.name),
        })
        .then((found) => found.columns)
        .catch(() => choice.fields);
      setChosen(null);
      setByHand(false);
      setChart((old) => answered(old, firstQuestion(table, fresh), fresh, null));
    },
    writeSql: (text: string) => {
      setByHand(true);
      change({ sql: text });
    },
    byHand,
  };
}

export type Builder = ReturnType<typeof useBuilder>;
