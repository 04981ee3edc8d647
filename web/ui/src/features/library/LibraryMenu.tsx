import type { ObjectName } from '../../api/library.ts';
import { Ellipsis } from '../../ui/icons.ts';
import { Menu } from '../../ui/Menu.tsx';
import { useLibraryActions } from './useLibraryActions.tsx';

/** The list and certification actions, for a page without a menu of its own. */
export function LibraryMenu(object: ObjectName) {
  const { items, dialog } = useLibraryActions(object);
  return (
    <>
      <Menu
        label="More actions"
        button={<Ellipsis size={16} aria-hidden="true" />}
        buttonClass="btn ghost icon"
        items={items}
      />
      {dialog}
    </>
  );
}
