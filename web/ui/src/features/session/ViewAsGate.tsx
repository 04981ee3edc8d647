import { type ReactNode, useEffect } from 'react';
import { lazyComponent } from '../../ui/lazyComponent.tsx';
import { useSession } from './session.ts';
import { useFollowAttributes } from './useFollowAttributes.ts';
import { followOtherTabs } from './viewAs.ts';

const ViewAsBanner = lazyComponent(
  () => import('./ViewAsBanner.tsx').then((m) => m.ViewAsBanner),
  () => null,
);

/** Shows a banner above every page while an administrator views Weir as a user or role. */
export function ViewAsGate({ children }: { children: ReactNode }) {
  const view = useSession().data?.viewAs;
  useEffect(followOtherTabs, []);
  useFollowAttributes();
  return (
    <>
      {view && <ViewAsBanner view={view} />}
      {!view?.ended && children}
    </>
  );
}
