import { useLocation, useSearch } from 'wouter';

export type UrlFilters<Name extends string> = Partial<Record<Name, string>>;
/** New values by name; an empty string or undefined removes one. */
export type FilterChanges<Name extends string> = { [key in Name]?: string | undefined };

/** Returns a path with the values that are not empty as its query string. */
export function pathWith(path: string, values: Record<string, string | undefined>): string {
  const search = new URLSearchParams(
    Object.entries(values).filter((entry): entry is [string, string] => Boolean(entry[1])),
  ).toString();
  return search ? `${path}?${search}` : path;
}

/** Reads the named parameters from the URL, and returns a function that changes some of them. */
export function useUrlFilters<Name extends string>(names: readonly Name[]) {
  const [path, navigate] = useLocation();
  // Renders on every change. Its value is not used, because it is partly decoded.
  useSearch();
  const read = () => {
    const search = new URLSearchParams(window.location.search);
    const present = names.filter((name) => search.get(name));
    return Object.fromEntries(present.map((name) => [name, search.get(name)])) as UrlFilters<Name>;
  };
  const change = (changes: FilterChanges<Name>) =>
    navigate(pathWith(path, { ...read(), ...changes }), { replace: true });
  return [read(), change] as const;
}
