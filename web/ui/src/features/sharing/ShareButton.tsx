import { Folder, Globe, Lock, Users } from '../../ui/icons.ts';
import { isFolder, useFolderSharing } from './folders.ts';
import { audienceOf, type SharingFields } from './visibility.ts';

const AUDIENCES = {
  nobody: { Icon: Lock, title: 'Private' },
  some: { Icon: Users, title: 'Shared with specific people or roles' },
  everyone: { Icon: Globe, title: 'Visible to everyone' },
  folder: { Icon: Users, title: 'Limited to its recipients and those of its folder' },
  unknown: { Icon: Folder, title: 'Access depends on its folder' },
};

interface ShareButtonProps {
  spec: SharingFields;
  folder?: string;
  onClick: () => void;
}

/** Opens the sharing dialog. Its icon shows the current visibility. */
export function ShareButton({ spec, folder = '', onClick }: ShareButtonProps) {
  const { data } = useFolderSharing(folder);
  const audience = data?.restricted ? 'folder' : audienceOf(spec);
  const { Icon, title } = AUDIENCES[isFolder(folder) && !data ? 'unknown' : audience];
  return (
    <button type="button" className="btn" title={title} onClick={onClick}>
      <Icon size={14} aria-hidden="true" />
      Share
    </button>
  );
}
