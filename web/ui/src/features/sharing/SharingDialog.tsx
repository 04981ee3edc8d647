import type { ReactNode } from 'react';
import type { SharedKind, SharingRequest, SharingResponse } from '../../api/sharing.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Globe, Lock } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { objectPath } from '../shell/sections.ts';
import { InheritedAccess } from './InheritedAccess.tsx';
import { RecipientList } from './RecipientList.tsx';
import { RecipientPicker } from './RecipientPicker.tsx';
import { UnsharedModels } from './UnsharedModels.tsx';
import { useSharing } from './useSharing.ts';
import '../../ui/forms.css';
import './sharing.css';

interface SharingDialogProps {
  kind: SharedKind;
  /** The object's slug, or the ID of a saved query. */
  slug: string;
  title: string;
  folder?: string | undefined;
  onClose: () => void;
  /** Further sections, shown below the recipients. */
  children?: ReactNode;
}

/** Shows and changes who can view or edit an object. Each change is saved at once. */
export function SharingDialog({ kind, slug, title, folder = '', onClose, children }: SharingDialogProps) {
  const { stored, save, wanted } = useSharing(kind, slug);
  const link = window.location.origin + objectPath(kind, slug);
  return (
    <Dialog label="Share" className="share-dialog" onClose={onClose}>
      <div className="card-head">
        <h2 className="grow">Share “{title}”</h2>
      </div>
      <div className="share-body" aria-busy={save.isPending}>
        {stored.error && <ErrorNote error={stored.error} />}
        {stored.isPending && <Loading />}
        {save.error && <ErrorNote error={save.error} />}
        {stored.data && wanted && (
          <>
            <Access kind={kind} stored={stored.data} wanted={wanted} onChange={save.mutate} />
            <InheritedAccess folder={folder} />
            <UnsharedModels kind={kind} slug={slug} models={stored.data.unsharedModels} />
            {children}
          </>
        )}
      </div>
      <div className="dialog-foot">
        <span className="row grow">
          <span className="sm mut ell">{link}</span>
          <CopyButton text={link} label="Copy link" />
        </span>
        <span className="sm mut share-state" aria-live="polite">
          {save.isPending ? 'Saving…' : save.isSuccess && 'Saved'}
        </span>
        <button type="button" className="btn" onClick={onClose}>
          Close
        </button>
      </div>
    </Dialog>
  );
}

const VISIBILITIES = [
  { value: 'Private', Icon: Lock, text: 'Only the people and roles below, and administrators.' },
  { value: 'Everyone', Icon: Globe, text: 'Every signed-in user can find and view it.' },
] as const;

interface AccessProps {
  kind: SharedKind;
  stored: SharingResponse;
  wanted: SharingRequest;
  onChange: (wanted: SharingRequest) => void;
}

function Access({ kind, stored, wanted, onChange }: AccessProps) {
  const { owner, editable, managed } = stored;
  const setGrants = (grants: SharingRequest['grants']) => onChange({ ...wanted, grants });
  return (
    <section aria-label="Access">
      <fieldset className="visibility" disabled={!editable}>
        <legend className="sr">Visibility</legend>
        {VISIBILITIES.map(({ value, Icon, text }) => (
          <label key={value}>
            <input
              type="radio"
              name="visibility"
              checked={wanted.visibility === value}
              onChange={() => onChange({ ...wanted, visibility: value })}
            />
            <b className="row">
              <Icon size={14} aria-hidden="true" />
              {value}
            </b>
            <span className="sm t2">{text}</span>
          </label>
        ))}
      </fieldset>
      <h3>People and roles</h3>
      {editable && (
        <RecipientPicker
          listed={[{ user: owner, editor: true }, ...wanted.grants]}
          onAdd={(grant) => setGrants([...wanted.grants, grant])}
        />
      )}
      <RecipientList stored={stored} grants={wanted.grants} onChange={setGrants} />
      <p className="sm t2">
        Sharing does not grant access to data: each viewer sees only the tables and rows that their roles
        allow.
        {kind === 'model' &&
          ' Viewers of a dashboard need access to its models only to explore or copy it, and for charts with SQL.'}
      </p>
      {managed ? (
        <p className="sm t2">
          This {kind} is managed by a file, Git or kubectl. Set <code>visibility</code> and{' '}
          <code>grants</code> there.
        </p>
      ) : (
        !editable && <p className="sm t2">Only {owner} and administrators can change sharing.</p>
      )}
    </section>
  );
}
