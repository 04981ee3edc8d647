import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { certify, type ObjectName, removeCertification } from '../../api/library.ts';
import { Field, FormDialog } from '../admin/FormDialog.tsx';
import {
  CERTIFICATIONS_KEY,
  describeCertification,
  useCertification,
} from '../certification/CertifiedMark.tsx';

/** Sets, renews or removes the certified mark of an object. */
export function CertifyDialog({ object, onClose }: { object: ObjectName; onClose: () => void }) {
  const client = useQueryClient();
  const mark = useCertification(object);
  const [note, setNote] = useState(mark?.note ?? '');
  const change = useMutation({
    mutationFn: async (certified: boolean) => {
      await (certified ? certify(object, note) : removeCertification(object));
      await client.invalidateQueries({ queryKey: CERTIFICATIONS_KEY });
    },
    onSuccess: onClose,
  });
  const title = `Certify this ${object.kind}`;
  if (mark?.declared)
    return (
      <FormDialog title={title} onClose={onClose}>
        <p className="t2">
          A file, Git or kubectl manages this certification. Change the annotation{' '}
          <code>weir.dev/certified</code> there.
        </p>
      </FormDialog>
    );
  return (
    <FormDialog
      title={title}
      submit={{
        label: mark ? 'Certify again' : 'Certify',
        run: () => change.mutate(true),
        pending: change.isPending,
      }}
      error={change.error}
      footer={
        mark && (
          <button
            type="button"
            className="btn ghost danger"
            disabled={change.isPending}
            onClick={() => change.mutate(false)}
          >
            Remove the mark
          </button>
        )
      }
      onClose={onClose}
    >
      <p className="t2">
        {mark
          ? describeCertification(mark)
          : `Users see that you vouch for this ${object.kind}, and search lists it first.`}
      </p>
      <Field label="Note (optional)" hint="For example, what it was checked against.">
        <input className="field tall" value={note} onChange={(event) => setNote(event.target.value)} />
      </Field>
    </FormDialog>
  );
}
