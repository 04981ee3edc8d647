import { type Field, fieldsFor } from '../structured-query/fields.ts';
import { replaced } from '../structured-query/patch.ts';
import { followMeasure, identifierFrom, type ModelMeasure, type ModelSpec, namesOf } from './modelSpec.ts';

type Definition = Omit<ModelMeasure, 'name'>;

function defaultName({ aggregate, field, ratio }: Definition): string {
  if (ratio) return `${ratio.numerator}_per_${ratio.denominator}`;
  if (!aggregate) return 'calculated_measure';
  return field
    ? `${aggregate === 'CountDistinct' ? 'distinct' : aggregate.toLowerCase()}_${field}`
    : 'row_count';
}

/** Whether a measure has its generated name, possibly with the suffix that made it unique. */
const hasDefaultName = (measure: ModelMeasure) =>
  [measure.name, measure.name.replace(/_\d+$/, '')].includes(identifierFrom(defaultName(measure)));

/**
 * Replaces or (with null) removes a measure. A generated name follows the definition, unless it is in `fixed`:
 * charts may refer to the measures that are already saved.
 */
export function withMeasure(
  spec: ModelSpec,
  index: number,
  given: ModelMeasure | null,
  fixed: string[],
): ModelSpec {
  const { measures = [] } = spec;
  const old = measures[index];
  if (!old || !given) return { ...spec, measures: replaced(measures, index, null) };
  const follows = given.name === old.name && hasDefaultName(old) && !fixed.includes(old.name);
  const name = follows
    ? identifierFrom(defaultName(given), namesOf(replaced(measures, index, null)))
    : given.name;
  let result = followMeasure(
    { ...spec, measures: replaced(measures, index, { ...given, name }) },
    old.name,
    name,
  );
  // The generated name of a ratio contains the names of its parts.
  for (const [i, measure] of measures.entries()) {
    const now = result.measures?.[i];
    if (i <= index || !now?.ratio || !hasDefaultName(measure) || fixed.includes(now.name)) continue;
    const others = namesOf(replaced(result.measures ?? [], i, null));
    const renamed = { ...now, name: identifierFrom(defaultName(now), others) };
    result = followMeasure(
      { ...result, measures: replaced(result.measures ?? [], i, renamed) },
      now.name,
      renamed.name,
    );
  }
  return result;
}

/** Adds a measure. An aggregate goes before the ratios and expressions, which can only use earlier measures. */
function added(spec: ModelSpec, definition: Definition): ModelSpec {
  const { measures = [] } = spec;
  const derived = definition.aggregate ? measures.findIndex((measure) => !measure.aggregate) : -1;
  const measure = { name: identifierFrom(defaultName(definition), namesOf(measures)), ...definition };
  return { ...spec, measures: measures.toSpliced(derived < 0 ? measures.length : derived, 0, measure) };
}

/** Adds the sum of a column that has none yet, or else the row count. */
export function addAggregate(spec: ModelSpec, fields: Field[]): ModelSpec {
  const field = fieldsFor('Sum', fields).find(
    ({ name, joined }) => !joined && !spec.measures?.some((m) => m.field === name),
  );
  return added(spec, field ? { aggregate: 'Sum', field: field.name } : { aggregate: 'Count' });
}

/** Adds the ratio of the first two measures, after adding those that are missing. */
export function addRatio(spec: ModelSpec, fields: Field[]): ModelSpec {
  const [numerator, denominator] = namesOf(spec.measures);
  if (numerator && denominator) return added(spec, { ratio: { numerator, denominator } });
  const needsCount = numerator && !spec.measures?.some((m) => m.aggregate === 'Count');
  return addRatio(needsCount ? added(spec, { aggregate: 'Count' }) : addAggregate(spec, fields), fields);
}
