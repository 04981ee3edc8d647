import { type FilePreview, previewFile } from '../../api/uploads.ts';
import type { Choices } from './plan.ts';

export interface Preview extends FilePreview {
  /** The text that was detected as the null value, and that the options now name. */
  nullText?: string;
}

let previous: Promise<unknown> = Promise.resolve();

/** Previews a file with its detected null value. Files take turns, because the server has few preview slots. */
export function loadPreview(file: File, table: string, choices: Choices, signal: AbortSignal) {
  const { options, keepNullText } = choices;
  const run = async (): Promise<Preview | null> => {
    signal.throwIfAborted();
    const plain = await previewFile(file, table, options, signal);
    const nullText = plain?.notes.find((note) => note.option === 'null' && note.value)?.value;
    if (!nullText || keepNullText || 'null' in options) return plain;
    const applied = await previewFile(file, table, { ...options, null: nullText }, signal);
    return applied && { ...applied, options: { ...applied.options, null: nullText }, nullText };
  };
  const result = previous.then(run, run);
  previous = result;
  return result;
}
