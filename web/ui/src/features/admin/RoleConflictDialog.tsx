import { useState } from 'react';
import type { RoleRequest } from '../../api/admin.ts';
import { ChangeList } from '../resources/ChangeList.tsx';
import { FormDialog } from './FormDialog.tsx';
import { type Conflict, changesBetween, contestedObjects, describeAccess, merge } from './roleMerge.ts';

interface RoleConflictDialogProps {
  conflict: Conflict;
  onMerge: (role: RoleRequest) => void;
  onClose: () => void;
}

/** Shows what another administrator has saved meanwhile, and combines it with the unsaved changes. */
export function RoleConflictDialog({ conflict, onMerge, onClose }: RoleConflictDialogProps) {
  const [choices, setChoices] = useState<Record<string, 'mine' | 'theirs'>>({});
  const keepTheirs = Object.keys(choices).filter((object) => choices[object] === 'theirs');
  return (
    <FormDialog
      title="This role was changed while you edited it"
      wide
      submit={{ label: 'Combine changes', run: () => onMerge(merge(conflict, keepTheirs)) }}
      onClose={onClose}
    >
      <p className="t2">
        Your changes are not saved yet. Combine them with these, review the result and save.
      </p>
      <ChangeList lines={changesBetween(conflict.base, conflict.theirs)} />
      {contestedObjects(conflict).map((object) => (
        <fieldset key={object} className="admin-choices">
          <legend>Both changed {object}. Keep:</legend>
          {(['mine', 'theirs'] as const).map((side) => (
            <label key={side} className="admin-check">
              <input
                type="radio"
                name={`keep ${object}`}
                required
                checked={choices[object] === side}
                onChange={() => setChoices({ ...choices, [object]: side })}
              />
              <span>
                <b>{side === 'mine' ? 'Your version' : 'The saved version'}:</b>{' '}
                {describeAccess(conflict[side], object)}
              </span>
            </label>
          ))}
        </fieldset>
      ))}
    </FormDialog>
  );
}
