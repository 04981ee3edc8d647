/** A problem that the server found in a model. */
export interface Problem {
  /** The place of the problem, such as `joins[0]` or `table`; empty if it has none in the form. */
  place: string;
  message: string;
}

const LOCATED = /^spec\.((?:joins|columns|measures|fields)\[\d+\]|table\b)\S*?:? (.*)$/;

/** The position in the request, which the form does not show. */
const POSITION = /^request, document \d+, line \d+: /;
const EMPTY = /\.(\w+): fewer than 1 characters$/;

/** Parses the lines `spec.joins[0]: message` of a validation error. */
export const parseProblems = (lines: string[]): Problem[] =>
  lines
    .map((line) => line.trim().replace(POSITION, '').replace(EMPTY, '.$1: the $1 is missing'))
    .filter(Boolean)
    .map((line) => {
      const [, place = '', message = line] = LOCATED.exec(line) ?? [];
      return { place, message };
    });
