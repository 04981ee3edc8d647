import { TextField } from './Choice.tsx';
import type { Choices } from './plan.ts';

interface NoPreviewProps {
  choices: Choices;
  onChange: (change: Partial<Choices>) => void;
}

/**
 * Shown instead of the preview if the file is too large to upload once for the preview and again for the
 * load.
 */
export function NoPreview({ choices, onChange }: NoPreviewProps) {
  const setKey = (text: string) =>
    onChange({
      key: text
        .split(',')
        .map((name) => name.trim())
        .filter(Boolean),
    });
  return (
    <>
      <p className="sm t2">The file is too large to preview. Its columns keep their names and types.</p>
      {!choices.target.columns && (
        <TextField
          label="Primary key columns"
          value={choices.key?.join(', ') ?? ''}
          placeholder="Primary key columns, e.g. id, day"
          onDone={setKey}
        />
      )}
    </>
  );
}
