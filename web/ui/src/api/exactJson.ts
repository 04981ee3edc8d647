// JSON numbers with more digits than a double has.

export const STRINGS_AND_NUMBERS = /"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g;
const LONG_NUMBER = /^-?[\d.]{16}/;
const NUMBER = /^(?:\+|(-))?(?=\.?\d)0*(\d*)(?:\.(\d*))?([eE][+-]?\d+)?$/;
const SERIALIZED = /\{"\\u0000":"(-?\d[\d.eE+-]*)"\}/g;
/** A double preserves this many decimal digits. */
const EXACT_DIGITS = 15;

/**
 * An object that `stringify` writes as a number with all its digits, so the API's types accept it as one.
 * It does not support arithmetic. No field or column has its key.
 */
export type ExactNumber = number & { '\0': string };

/** Converts a numeral to a value for a request body; undefined if the text is not a number. */
export function exactNumber(text: string): number | ExactNumber | undefined {
  const [numeral, sign = '', whole, fraction, exponent = ''] = NUMBER.exec(text) ?? [];
  if (numeral === undefined) return undefined;
  if (!exponent && text.replace(/\D/g, '').length <= EXACT_DIGITS) return Number(text);
  if (exponent && Number.isSafeInteger(Number(text)) && /^[+-]?[\d.]{1,15}[eE]\+?\d+$/.test(text))
    return Number(text);
  return { '\0': `${sign}${whole || '0'}${fraction ? `.${fraction}` : ''}${exponent}` } as ExactNumber;
}

/** Serializes a request body. */
export const stringify = (body: unknown) => JSON.stringify(body).replace(SERIALIZED, '$1');

/** Parses JSON with filter values. A number whose digits would change becomes a string. */
export const parseValues = (text: string): unknown =>
  JSON.parse(
    text.replace(STRINGS_AND_NUMBERS, (token) =>
      LONG_NUMBER.test(token) && String(Number(token)) !== token ? `"${token}"` : token,
    ),
  );
