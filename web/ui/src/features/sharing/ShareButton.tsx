import { Globe, Lock, Users } from '../../ui/icons.ts';
import { audienceOf, type SharingFields } from './visibility.ts';

const AUDIENCES = {
  nobody: { Icon: Lock, title: 'Private' },
  some: { Icon: Users, title: 'Shared with specific people or roles' },
  everyone: { Icon: Globe, title: 'Visible to everyone' },
};

/** Opens the sharing dialog. Its icon shows the current visibility. */
export function ShareButton({ spec, onClick }: { spec: SharingFields; onClick: () => void }) {
  const { Icon, title } = AUDIENCES[audienceOf(spec)];
  return (
    <button type="button" className="btn" title={title} onClick={onClick}>
      <Icon size={14} aria-hidden="true" />
      Share
    </button>
  );
}
