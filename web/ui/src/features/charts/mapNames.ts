import english from 'i18n-iso-countries/langs/en.json';

const NAMES: Record<string, string | string[]> = english.countries;

/** Returns the English name of the country with an ISO 3166-1 alpha-2 code. */
export const countryName = (code: string) => [NAMES[code] ?? code].flat()[0] ?? code;

/** The codes of the countries that have a map of states or provinces. */
export const COUNTRY_MAPS = Object.keys(import.meta.glob('./regions/??.json', { query: '?url' })).map(
  (path) => path.slice(-'XX.json'.length, -'.json'.length),
);
