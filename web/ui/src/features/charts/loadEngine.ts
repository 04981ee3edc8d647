import type { ChartSpec } from '../../api/types.ts';
import { engineOf } from './build.ts';
import type { ResultData } from './data.ts';

let mapLoader: typeof import('./mapLoader.ts') | undefined;

const ENGINES = {
  usual: () => null,
  more: () => import('./moreEngine.ts'),
  map: async () => {
    mapLoader = await import('./mapLoader.ts');
  },
};

type Engine = typeof import('./browserEngine.ts');
const loaded = new Map<keyof typeof ENGINES, Engine>();

/** Loads the code that renders a chart type in the browser. */
export async function loadEngine(type: ChartSpec['type']): Promise<Engine> {
  const [engine] = await Promise.all([import('./browserEngine.ts'), ENGINES[engineOf(type)]()]);
  loaded.set(engineOf(type), engine);
  return engine;
}

/** Returns the code that renders a chart type, if it has been loaded. */
export const loadedEngine = (type: ChartSpec['type']) => loaded.get(engineOf(type));

/** Loads the files that a chart needs besides its loaded engine. Returns undefined if none is missing. */
export const loadAssets = (spec: ChartSpec, data: ResultData) =>
  engineOf(spec.type) === 'map' ? mapLoader?.loadMapFiles(spec, data) : undefined;
