import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useId, useState } from 'react';
import {
  deleteFolderSharing,
  type FolderSharing,
  listFolders,
  saveFolderSharing,
} from '../../api/folders.ts';
import type { SharingGrant } from '../../api/sharing.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Folder } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { useFolderSharing } from './folders.ts';
import { labelOf } from './grants.ts';
import { InheritedLists } from './InheritedAccess.tsx';
import { RecipientList } from './RecipientList.tsx';
import { RecipientPicker } from './RecipientPicker.tsx';
import '../../ui/forms.css';
import './sharing.css';

/** Opens the dialog for the grant lists of folders, starting with `folder`. */
export function FolderAccess({ folder = '' }: { folder?: string }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className="btn" onClick={() => setOpen(true)}>
        <Folder size={14} aria-hidden="true" />
        Folder access
      </button>
      {isOpen && <FolderDialog initial={folder} onClose={() => setOpen(false)} />}
    </>
  );
}

function FolderDialog({ initial, onClose }: { initial: string; onClose: () => void }) {
  const id = useId();
  const [path, setPath] = useState(initial);
  const folders = useQuery({ queryKey: ['folders'], queryFn: listFolders });
  const stored = useFolderSharing(path);
  return (
    <Dialog label="Folder access" className="share-dialog" onClose={onClose}>
      <div className="card-head">
        <h2 className="grow">Folder access</h2>
      </div>
      <div className="share-body">
        <label className="row">
          <span className="sm t2">Folder (use / to nest)</span>
          <input
            className="field grow"
            list={id}
            maxLength={200}
            value={path}
            onChange={(event) => setPath(event.target.value)}
          />
        </label>
        <datalist id={id}>
          {folders.data?.map((each) => (
            <option key={each} value={each} />
          ))}
        </datalist>
        {stored.error && <ErrorNote error={stored.error} />}
        {stored.isLoading && <Loading />}
        {stored.data && <GrantList key={path} path={path} stored={stored.data} />}
      </div>
      <div className="dialog-foot">
        <span className="grow" />
        <button type="button" className="btn" onClick={onClose}>
          Close
        </button>
      </div>
    </Dialog>
  );
}

function GrantList({ path, stored }: { path: string; stored: FolderSharing }) {
  const client = useQueryClient();
  const save = useMutation({
    scope: { id: 'folders' },
    mutationFn: (grants: SharingGrant[] | null) =>
      grants ? saveFolderSharing(path, grants) : deleteFolderSharing(path),
    onSuccess: (response) => {
      client.setQueryData(['folder', path], response);
      void client.invalidateQueries({ queryKey: ['folders'] });
    },
  });
  const [unconfirmed, setUnconfirmed] = useState<SharingGrant | 'remove' | null>(null);
  const { editable } = stored;
  const recipients = stored.lists.find((list) => list.path === stored.path)?.recipients;
  const grants = save.isPending ? save.variables : recipients?.map(({ grant }) => grant);
  return (
    <>
      <section aria-label="Access" aria-busy={save.isPending}>
        {save.error && <ErrorNote error={save.error} />}
        <p className="sm t2">
          {stored.restricted ? 'This folder is restricted.' : 'This folder has no grant list.'} A grant list
          shares all dashboards and notebooks in a folder and its subfolders, including private ones, and
          hides them from other users. Owners and the recipients of an object retain their access.
        </p>
        {grants && editable && <RecipientPicker listed={grants} onAdd={setUnconfirmed} />}
        {grants && unconfirmed && (
          <div className="row">
            <p className="sm warn grow" role="alert">
              {unconfirmed === 'remove'
                ? `Objects in “${stored.path}” with the visibility “Everyone” will be visible to all users, unless another grant list applies.`
                : `This shares every dashboard and notebook in “${stored.path}” and its subfolders with ${labelOf(unconfirmed)}, including the private ones of other users. Their owners are not notified.`}
            </p>
            <button type="button" className="btn" onClick={() => setUnconfirmed(null)}>
              Cancel
            </button>
            <button
              type="button"
              className="btn primary"
              onClick={() => {
                save.mutate(unconfirmed === 'remove' ? null : [...grants, unconfirmed]);
                setUnconfirmed(null);
              }}
            >
              Confirm
            </button>
          </div>
        )}
        {grants && (
          <RecipientList
            stored={{ editable, recipients: recipients ?? [] }}
            grants={grants}
            onChange={save.mutate}
          />
        )}
        {editable ? (
          <div className="row">
            <button
              type="button"
              className="btn"
              onClick={() => (grants ? setUnconfirmed('remove') : save.mutate([]))}
            >
              {grants ? 'Remove grant list' : 'Add grant list'}
            </button>
            <span className="sm mut share-state" aria-live="polite">
              {save.isPending ? 'Saving…' : save.isSuccess && 'Saved'}
            </span>
          </div>
        ) : (
          <p className="sm t2">Only administrators can change the access to a folder.</p>
        )}
      </section>
      <InheritedLists lists={stored.lists.filter((list) => list.path !== stored.path)} />
    </>
  );
}
