// Decides which names and codes identify the divisions of a country.

import { normalizeName } from '../../src/features/charts/normalizeName.ts';

/** Errors in Natural Earth that would color the wrong division, by country and name. */
const CORRECTIONS = {
  'AU Lord Howe Island': { name: 'New South Wales' },
  'CO Bogota': { iso_3166_2: 'CO-DC' },
  'IT Bozen': { name_en: 'Bolzano' },
  'MX Distrito Federal': { iso_3166_2: 'MX-CMX', name_en: 'Mexico City', name_local: 'Ciudad de México' },
  'PE Lima Province': { iso_3166_2: 'PE-LMA' },
  'RU Altay': { name_en: 'Altai Krai' },
  'RU Moskovskaya': { iso_3166_2: 'RU-MOS', name_en: 'Moscow Oblast' },
  'RU Moskva': { iso_3166_2: 'RU-MOW' },
};

/**
 * Natural Earth has the second-level divisions of these countries. Each function returns the code and name of
 * the first-level division that contains one.
 */
export const PARENTS = {
  ES: (p) => [
    { 'ES.PM': 'ES-IB', 'ES.LO': 'ES-RI', 'ES.MU': 'ES-MC' }[p.region_cod] ?? p.region_cod,
    p.region,
  ],
  FR: (p) => [{ 'FR-COR': 'FR-20R' }[p.region_cod] ?? p.region_cod, p.region],
  GB: (p) => [
    { England: 'GB-ENG', Scotland: 'GB-SCT', Wales: 'GB-WLS', 'Northern Ireland': 'GB-NIR' }[p.geonunit],
    p.geonunit,
  ],
  IT: (p) => [p.region_cod, p.region],
};

/** Further names of those first-level divisions. */
export const PARENT_NAMES = {
  'ES-AN': ['Andalusia'],
  'ES-CL': ['Castile and León'],
  'ES-CM': ['Castile-La Mancha'],
  'ES-CN': ['Canary Islands', 'Canarias'],
  'ES-CT': ['Catalonia', 'Catalunya'],
  'ES-IB': ['Balearic Islands', 'Illes Balears'],
  'ES-MD': ['Comunidad de Madrid'],
  'ES-NA': ['Navarre', 'Navarra', 'ES-NC'],
  'ES-PV': ['Basque Country', 'Euskadi'],
  'ES-VC': ['Valencian Community', 'Comunidad Valenciana', 'Comunitat Valenciana'],
  'FR-20R': ['Corsica'],
  'FR-BRE': ['Brittany'],
  'FR-NOR': ['Normandy'],
  'IT-21': ['Piedmont'],
  'IT-23': ['Aosta Valley'],
  'IT-25': ['Lombardy'],
  'IT-52': ['Tuscany'],
  'IT-75': ['Puglia'],
  'IT-82': ['Sicilia'],
  'IT-88': ['Sardinia'],
};

/** The countries whose divisions also have their names in a language of Natural Earth. */
const LANGUAGES = {
  de: 'AT CH DE',
  el: 'GR',
  es: 'AR BO CL CO CR CU DO EC ES GT HN MX NI PA PE PY SV UY VE',
  fr: 'BE CA FR',
  it: 'IT',
  ja: 'JP',
  ko: 'KR',
  nl: 'NL',
  pl: 'PL',
  pt: 'BR PT',
  ru: 'RU',
  sv: 'SE',
  tr: 'TR',
  uk: 'UA',
  zh: 'CN',
};

/** Returns the names of a division of `country`, in order of precedence. */
export function namesOf(properties, country) {
  const language = Object.keys(LANGUAGES).find((key) => LANGUAGES[key].includes(country));
  const names = [properties.name, properties.name_en, properties[`name_${language}`]];
  return [...names, properties.name_local?.split('|')[0]];
}

export const corrected = (properties) => ({
  ...properties,
  ...CORRECTIONS[`${properties.iso_a2} ${properties.name}`],
});

/**
 * Returns the normalized keys of each division, given its names in order of precedence. A name that is
 * ambiguous at its precedence identifies no division.
 */
export function keysOf(namesOfDivisions) {
  const keys = namesOfDivisions.map(() => []);
  const taken = new Set(['']);
  const ranks = Math.max(...namesOfDivisions.map((names) => names.length));
  for (let rank = 0; rank < ranks; rank++) {
    const candidates = namesOfDivisions.map((names) => normalizeName(names[rank] ?? ''));
    candidates.forEach((key, i) => {
      if (!taken.has(key) && candidates.indexOf(key) === candidates.lastIndexOf(key)) keys[i].push(key);
    });
    for (const key of candidates) taken.add(key);
  }
  return keys;
}
