/** A problem that the server found in a model. */
export interface Problem {
  /** The place of the problem, such as `joins[0]` or `table`; empty if it has none in the form. */
  place: string;
  message: string;
}

const LOCATED = /^spec\.((?:joins|columns|measures|fields)\[\d+\]|table\b)\S*?:? (.*)$/;

/** Parses the lines `spec.joins[0]: message` of a validation error. */
export const parseProblems = (lines: string[]): Problem[] =>
  lines
    .map((line) => line.trim())
    .filter(Boolean)
    .map((line) => {
      const [, place = '', message = line] = LOCATED.exec(line) ?? [];
      return { place, message };
    });
