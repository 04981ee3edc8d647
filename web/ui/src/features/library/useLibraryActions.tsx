import { type ReactNode, useState } from 'react';
import type { ObjectName } from '../../api/library.ts';
import { BadgeCheck, ListPlus } from '../../ui/icons.ts';
import { lazyComponent } from '../../ui/lazyComponent.tsx';
import type { MenuItem } from '../../ui/Menu.tsx';
import { useCertification } from '../certification/CertifiedMark.tsx';
import { useLoadedSession } from '../session/session.ts';

const Nothing = () => null;
const AddToList = lazyComponent(() => import('./AddToList.tsx').then((m) => m.AddToList), Nothing);
const CertifyDialog = lazyComponent(
  () => import('./CertifyDialog.tsx').then((m) => m.CertifyDialog),
  Nothing,
);

/** The menu items that add an object to a list and certify it, and the dialog that they open. */
export function useLibraryActions(object: ObjectName): { items: MenuItem[]; dialog: ReactNode } {
  const [open, setOpen] = useState<'list' | 'certify' | null>(null);
  const admin = useLoadedSession()?.admin;
  const mark = useCertification(object);
  const items: MenuItem[] = [
    { label: 'Add to list', icon: <ListPlus size={14} aria-hidden="true" />, run: () => setOpen('list') },
  ];
  if (admin)
    items.push({
      label: mark ? 'Change certification' : 'Certify',
      icon: <BadgeCheck size={14} aria-hidden="true" />,
      run: () => setOpen('certify'),
    });
  const Opened = open === 'list' ? AddToList : CertifyDialog;
  return { items, dialog: open && <Opened object={object} onClose={() => setOpen(null)} /> };
}
