// Must be first: the modules below use `Intl` while they load.
import './intl.ts';
import { documentOf } from './document.ts';
import type { Drawing } from './pages.ts';
import { type Measure, measureWith } from './svg.ts';

declare global {
  /** The entry point for the Java server: takes a `RenderRequest` as JSON and returns the pages as JSON. */
  var weirPages: (drawing: string) => string;
  /** Measures text. The Java server defines it before loading this script. */
  var weirMeasure: Measure;
}

// ECharts schedules animation frames, which a static image does not need.
globalThis.setTimeout ??= (() => 0) as unknown as typeof setTimeout;
measureWith((text, size, bold) => globalThis.weirMeasure(text, size, bold));
globalThis.weirPages = (drawing) => JSON.stringify(documentOf(JSON.parse(drawing) as Drawing));
