import { parseDocument, stringify } from 'yaml';
import type { ModelResource } from '../../api/structured.ts';
import type { Dashboard, Notebook, Report } from '../../api/types.ts';

export type Resource = Dashboard | Notebook | Report | ModelResource;
const REQUIRED_FIELDS = { Dashboard: 'charts', Notebook: 'cells', Report: 'recipients', Model: 'table' };

/**
 * Serializes a resource for `./weir apply` and kubectl. Uses YAML 1.1 so that the key `y` is quoted: kubectl
 * would read it as a boolean.
 */
export const toYaml = ({ apiVersion, kind, metadata, spec }: Resource): string =>
  stringify(
    {
      apiVersion,
      kind,
      metadata: {
        name: metadata.name,
        namespace: metadata.namespace,
        ...(metadata.labels && { labels: metadata.labels }),
      },
      spec,
    },
    { version: '1.1', lineWidth: 0, blockQuote: 'literal' },
  );

/** Parses a resource and checks its basic structure. The server performs the full validation. */
export function fromYaml<R extends Resource = Dashboard>(text: string, kind: R['kind'] = 'Dashboard'): R {
  const document = parseDocument(text);
  const [first] = document.errors;
  if (first) throw new Error(first.message.split('\n')[0]);
  const value = document.toJS() as { kind?: string; metadata?: { name?: string }; spec?: object } | null;
  if (value?.kind !== kind) throw new Error(`The YAML is not a ${kind}: check its “kind” field.`);
  const part = REQUIRED_FIELDS[kind];
  const field = (value.spec as Record<string, unknown>)?.[part];
  if (!(kind === 'Model' ? field : Array.isArray(field)) || !value.metadata?.name) {
    throw new Error(`A ${kind} requires “metadata.name” and “spec.${part}”.`);
  }
  return value as R;
}
