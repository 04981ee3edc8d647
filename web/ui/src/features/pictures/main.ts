// First: what is below uses it while it is read.
import './intl.ts';
import { documentOf } from './document.ts';
import type { Drawing } from './pages.ts';
import { type Measure, measureWith } from './svg.ts';

declare global {
  /** What a program that runs this script without a browser calls: JSON in, JSON out. */
  var weirPages: (drawing: string) => string;
  /** Given by that program before the script is read. */
  var weirMeasure: Measure;
}

// ECharts asks for a next frame, which a picture does not have.
globalThis.setTimeout ??= (() => 0) as unknown as typeof setTimeout;
measureWith((text, size, bold) => globalThis.weirMeasure(text, size, bold));
globalThis.weirPages = (drawing) => JSON.stringify(documentOf(JSON.parse(drawing) as Drawing));
