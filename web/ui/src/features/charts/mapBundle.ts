import world from 'world-atlas/countries-50m.json?raw';
import './mapEngine.ts';
import { addMapFile, byMapName, WORLD_MAP } from './mapFiles.ts';

// The map engine with all outlines, for the report script, which cannot download anything.
const regions = import.meta.glob<string>('./regions/*.json', {
  query: '?raw',
  import: 'default',
  eager: true,
});
for (const [name, json] of byMapName(regions)) addMapFile(name, json);
addMapFile(WORLD_MAP, world);
