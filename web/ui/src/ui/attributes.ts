/** A user attribute while it is edited, with one value on each line. */
export interface AttributeDraft {
  name: string;
  lines: string;
}

type Attributes = Record<string, string[]>;

export const ATTRIBUTE_NAME = /^[a-z_][a-z0-9_]{0,62}$/;

export const draftsOf = (attributes: Attributes = {}): AttributeDraft[] =>
  Object.entries(attributes).map(([name, values]) => ({ name, lines: values.join('\n') }));

const valuesOf = (drafts: AttributeDraft[], name: string) =>
  drafts
    .flatMap((draft) => (draft.name === name ? draft.lines.split('\n') : []))
    .filter((value) => value.trim());

/** Returns the attributes that differ, with no values for a removed attribute. A repeated name adds values. */
export const changedAttributes = (before: AttributeDraft[], after: AttributeDraft[]): Attributes =>
  Object.fromEntries(
    [...before, ...after]
      .filter(({ name }) => valuesOf(before, name).join('\n') !== valuesOf(after, name).join('\n'))
      .map(({ name }) => [name, valuesOf(after, name)]),
  );

export const describeAttributes = (attributes: Attributes = {}) =>
  Object.entries(attributes)
    .map(([name, values]) => `${name}: ${values.join(', ')}`)
    .join('; ');
