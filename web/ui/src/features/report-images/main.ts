// Must be first: the modules below use `Intl` while they load.
import './intl.ts';
import { setLocale } from '../../ui/format.ts';
import { measureWith } from '../charts/svgText.ts';
import type { Measure } from '../charts/textWidth.ts';
import { documentOf } from './document.ts';
import type { RenderRequest } from './pages.ts';

declare global {
  /** The entry point for the Java server: takes a `RenderRequest` as JSON and returns the pages. */
  var weirPages: (request: string) => ReturnType<typeof documentOf>;
  /** Measures text. The Java server defines it before loading this script. */
  var weirMeasure: Measure;
}

/** The locale of a report that specifies none. Changing it would change the reports that are already sent. */
const LOCALE_DEFAULT = 'en-GB';

// ECharts schedules animation frames, which a static image does not need.
globalThis.setTimeout ??= (() => 0) as unknown as typeof setTimeout;
measureWith((text, size, bold) => globalThis.weirMeasure(text, size, bold));
globalThis.weirPages = (json) => {
  const request = JSON.parse(json) as RenderRequest;
  setLocale(request.locale ?? LOCALE_DEFAULT);
  return documentOf(request);
};
