import { useQuery } from '@tanstack/react-query';
import { Link } from 'wouter';
import { type ModelResponse, modelApi, type SourceFields } from '../../api/structured.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { typeKind } from '../../ui/format.ts';
import { quoteIdentifier, stringLiteral } from '../../ui/sql.ts';

const MEASURES_MAX = 3;

/** Returns a query of the first measures by a text field that is not a key. */
function example(slug: string, { fields, measures }: SourceFields): string {
  const texts = fields.filter(({ type, hidden }) => !hidden && typeKind(type) === 'text');
  const field = texts.find(({ name }) => !/(id|key|code)$/i.test(name)) ?? texts[0];
  const values = measures
    .filter(({ hidden }) => !hidden)
    .slice(0, MEASURES_MAX)
    .map(({ name }) => `MEASURE(${quoteIdentifier(name)})`);
  const items = [
    ...(field ? [quoteIdentifier(field.name)] : []),
    ...(values.length > 0 ? values : ['count(*)']),
  ];
  return `SELECT ${items.join(', ')}\nFROM MODEL(${stringLiteral(slug)})${field ? '\nGROUP BY ALL' : ''}`;
}

/** Shows how SQL queries the stored version of a model. */
export function SqlUsage({ model: { slug, version } }: { model: ModelResponse }) {
  const { data } = useQuery({ queryKey: ['model-sql', slug, version], queryFn: () => modelApi.fields(slug) });
  if (!data) return null;
  const sql = example(slug, data);
  return (
    <section className="card model-sql" aria-label="Use in SQL">
      <h2>Use in SQL</h2>
      <p className="sm mut">The console, notebooks and SQL clients compute the same measures as charts.</p>
      <pre className="mono sm">{sql}</pre>
      <div className="row">
        <Link className="btn small" href={`/sql/new?sql=${encodeURIComponent(sql)}`}>
          Open in the console
        </Link>
        <CopyButton text={sql} label="Copy the query" />
      </div>
    </section>
  );
}
