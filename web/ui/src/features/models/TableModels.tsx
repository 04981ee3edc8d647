import { useQuery } from '@tanstack/react-query';
import { Link, useLocation } from 'wouter';
import { ChevronDown, Plus } from '../../ui/icons.ts';
import { Menu } from '../../ui/Menu.tsx';
import { qualified } from '../structured-query/tables.ts';
import { modelPath, modelsRequest } from './requests.ts';

/** Links a table to the models that read it, and to a new model. */
export function TableModels({ namespace, table }: { namespace: string; table: string }) {
  const [, navigate] = useLocation();
  const path = `${namespace}.${table}`;
  const models = (useQuery(modelsRequest).data ?? []).filter(({ tables }) =>
    tables.some((name) => qualified(name) === path),
  );
  const create = `/new-model?table=${encodeURIComponent(path)}`;
  if (models.length === 0) {
    return (
      <Link className="btn" href={create}>
        Create model
      </Link>
    );
  }
  return (
    <Menu
      label="Models"
      buttonClass="btn"
      button={
        <>
          Models
          <ChevronDown size={14} aria-hidden="true" />
        </>
      }
      items={[
        ...models.map(({ slug, title }) => ({
          label: models.some((other) => other.slug !== slug && other.title === title)
            ? `${title} (${slug})`
            : title,
          run: () => navigate(modelPath(slug)),
        })),
        { label: 'Create model', icon: <Plus size={14} aria-hidden="true" />, run: () => navigate(create) },
      ]}
    />
  );
}
