/** The name of the map of all countries. Other maps are named by their country's ISO 3166-1 alpha-2 code. */
export const WORLD_MAP = 'World';
/** The name of the file that lists the region names of each map. */
export const MAP_INDEX = 'index';

const sources = new Map<string, string>();

/** Provides the JSON of a map or of the index. The browser downloads it, and the report script bundles it. */
export const addMapFile = (name: string, json: string) => sources.set(name, json);
export const hasMapFile = (name: string) => sources.has(name);

/** Returns a function that parses a provided file and converts it, once for each name. */
export function mapFileReader<File, Result>(convert: (file: File) => Result): (name: string) => Result {
  const results = new Map<string, Result>();
  return (name) => {
    const source = sources.get(name);
    if (source === undefined) throw new Error(`There is no map of "${name}".`);
    const result = results.get(name) ?? convert(JSON.parse(source));
    results.set(name, result);
    return result;
  };
}

/** Converts the result of `import.meta.glob` for the `regions` directory to entries by map name. */
export const byMapName = (files: Record<string, string>) =>
  Object.entries(files).map(([path, content]): [string, string] => [
    path.replace(/^.*\/|\.json$/g, ''),
    content,
  ]);
