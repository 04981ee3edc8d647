import world from 'world-atlas/countries-50m.json?url';
import { loadAsset } from '../../api/assets.ts';
import type { ChartSpec } from '../../api/types.ts';
import type { ResultData } from './data.ts';
import { chooseMap } from './mapChoice.ts';
import './mapEngine.ts';
import { addMapFile, byMapName, hasMapFile, MAP_INDEX, WORLD_MAP } from './mapFiles.ts';

const regions = import.meta.glob<string>('./regions/*.json', {
  query: '?url',
  import: 'default',
  eager: true,
});
const URLS = new Map([...byMapName(regions), [WORLD_MAP, world]]);

const downloads = new Map<string, Promise<unknown>>();

function download(name: string): Promise<unknown> {
  const url = URLS.get(name);
  if (!url) return Promise.reject(new Error(`There is no map of "${name}".`));
  const pending =
    downloads.get(name) ??
    loadAsset(url)
      .then((json) => addMapFile(name, json))
      .finally(() => downloads.delete(name));
  downloads.set(name, pending);
  return pending;
}

/** Downloads the outlines that a map needs. Returns undefined if they are already there. */
export function loadMapFiles(spec: ChartSpec, data: ResultData): Promise<void> | undefined {
  const needsIndex = spec.type === 'RegionMap' && !spec.display?.map && !hasMapFile(MAP_INDEX);
  const name = needsIndex ? MAP_INDEX : spec.type === 'RegionMap' ? chooseMap(spec, data).map : WORLD_MAP;
  return hasMapFile(name) ? undefined : download(name).then(() => loadMapFiles(spec, data));
}
