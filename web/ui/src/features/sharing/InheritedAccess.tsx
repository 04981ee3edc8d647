import type { FolderSharing } from '../../api/folders.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { useFolderSharing } from './folders.ts';
import { keyOf } from './grants.ts';
import { RecipientName } from './RecipientList.tsx';

/** Shows the access that an object inherits from its folder. */
export function InheritedAccess({ folder }: { folder: string }) {
  const { data, error } = useFolderSharing(folder);
  if (error) return <ErrorNote error={error} />;
  if (!data?.restricted) return null;
  return (
    <>
      <p className="sm warn" role="status">
        The folder “{data.path}” is restricted: its people and roles also have access, and “Everyone” has no
        effect.
      </p>
      <InheritedLists lists={data.lists} />
    </>
  );
}

/** Lists grants that can be changed only on their folders. */
export function InheritedLists({ lists }: Pick<FolderSharing, 'lists'>) {
  return lists.map(({ path, recipients }) => (
    <section key={path} aria-label={`Inherited from ${path}`}>
      <h3>Inherited from “{path}”</h3>
      <ul className="grants">
        {recipients
          .filter(({ exists }) => exists)
          .map(({ grant, displayName }) => (
            <li key={keyOf(grant)}>
              <RecipientName grant={grant} displayName={displayName} />
              <span className="sm mut">{grant.editor ? 'can edit' : 'can view'}</span>
            </li>
          ))}
      </ul>
    </section>
  ));
}
