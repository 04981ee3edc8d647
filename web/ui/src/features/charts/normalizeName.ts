/** Reduces the name or code of a place to lowercase letters and digits, without accents. */
export const normalizeName = (text: string) =>
  text
    .normalize('NFKD')
    .replace(/[^\p{L}\d]/gu, '')
    .toLowerCase();
