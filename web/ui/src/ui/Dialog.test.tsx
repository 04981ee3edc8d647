import { render, screen } from '@testing-library/react';
import { useLayoutEffect } from 'react';
import { expect, it } from 'vitest';
import { Dialog } from './Dialog.tsx';

it('should be open in the commit that adds it to the document', () => {
  let isOpen = false;
  function Page() {
    useLayoutEffect(() => {
      isOpen = screen.getByLabelText<HTMLDialogElement>('YAML').open;
    }, []);
    return (
      <Dialog label="YAML" onClose={() => {}}>
        text
      </Dialog>
    );
  }
  render(<Page />);
  expect(isOpen).toBe(true);
});
