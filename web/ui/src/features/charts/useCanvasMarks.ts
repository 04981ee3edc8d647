import type { ECharts } from 'echarts/core';
import { useCallback, useRef, useState } from 'react';
import { type CanvasMark, type Cursor, linePointAt, marksOf, moveCursor, pixelOf } from './canvasMarks.ts';
import { encoded, measureName, numberAt, withUnit } from './data.ts';
import { isIncomplete } from './incomplete.ts';
import { type MarkListener, markOf, type Position } from './mark.ts';
import { specOf } from './measures.ts';
import type { Option } from './option.ts';
import type { ChartPlan } from './plan.ts';

/** The content of a canvas. It can lag behind the props, because rendering is scheduled. */
export interface Drawing {
  chart: ECharts;
  plan: ChartPlan;
  option: Option;
}

function describe({ chart, plan }: Drawing, mark: Pick<CanvasMark, 'row' | 'column'>, pixel?: Position) {
  const { left, top, width, height } = chart.getDom().getBoundingClientRect();
  const position = { x: left + (pixel?.x ?? width / 2), y: top + (pixel?.y ?? height / 2) };
  const column = mark.column ?? encoded(plan.spec, plan.data).value;
  return { column, selected: markOf(plan, mark.row, column, position) };
}

function announcement(drawing: Drawing, mark: CanvasMark): string {
  const { spec, data } = drawing.plan;
  const { column, selected } = describe(drawing, mark);
  const labels = [...selected.dimensions.map(({ label }) => label), ...selected.other.map(() => data.other)];
  const value = withUnit(specOf(spec, data, column), numberAt(data.rows[mark.row] ?? [], column));
  const incomplete = isIncomplete(data, data.rows[mark.row] ?? []) ? ['incomplete'] : [];
  return [...labels, `${measureName(data, column)}: ${value}`, ...incomplete].join(', ');
}

/** Lets the pointer and the keyboard select the marks of a canvas. */
export function useCanvasMarks(onMark: MarkListener | undefined) {
  const drawing = useRef<Drawing>(null);
  const listener = useRef(onMark);
  listener.current = onMark;
  const cursor = useRef<Cursor>([0, -1]);
  const [current, setCurrent] = useState('');

  const select = useCallback((mark: Pick<CanvasMark, 'row' | 'column'> | undefined, pixel?: Position) => {
    if (!drawing.current || !mark || mark.row < 0 || !listener.current) return;
    const { selected } = describe(drawing.current, mark, pixel);
    drawing.current.chart.dispatchAction({ type: 'hideTip' });
    listener.current(selected.row, selected);
  }, []);

  const listen = useCallback(
    (chart: ECharts) => {
      // ECharts reports a click on a shape first, and then its renderer reports every click.
      let handled: unknown;
      chart.on('click', ({ data, seriesIndex = 0, event }) => {
        const row = (data as { row?: number } | undefined)?.row;
        if (row === undefined || !event) return;
        handled = event.event;
        const column = drawing.current?.option.series[seriesIndex]?.column as number | undefined;
        select({ row, column }, { x: event.offsetX, y: event.offsetY });
      });
      chart.getZr().on('click', ({ event, offsetX: x, offsetY: y }) =>
        queueMicrotask(() => {
          const option = drawing.current?.option;
          if (handled === event || !listener.current || !option?.series.some(({ type }) => type === 'line'))
            return;
          if (chart.containPixel('grid', [x, y])) select(linePointAt(chart, option, { x, y }), { x, y });
        }),
      );
    },
    [select],
  );

  const onKeyDown = (event: React.KeyboardEvent) => {
    if (!drawing.current) return;
    const { chart, option } = drawing.current;
    const marks = marksOf(option);
    const moved = moveCursor(marks, cursor.current, event.key);
    if (!moved && event.key !== 'Enter') return;
    event.preventDefault();
    cursor.current = moved ?? cursor.current;
    const mark = marks[cursor.current[0]]?.[cursor.current[1]];
    if (!mark) return;
    if (!moved) return select(mark, pixelOf(chart, mark));
    chart.dispatchAction({ type: 'showTip', seriesIndex: mark.seriesIndex, dataIndex: mark.dataIndex });
    setCurrent(announcement(drawing.current, mark));
  };

  return { drawing, listen, onKeyDown, current };
}
