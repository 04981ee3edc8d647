import { Info } from '../../ui/icons.ts';
import type { FileFormState } from './useFileForm.ts';

/** Says that text such as NULL was detected as the null value, and offers to load it as a string. */
export function NullTextNote({ form }: { form: FileFormState }) {
  const text = form.preview.data?.nullText;
  if (!text) return null;
  return (
    <p className="file-note">
      <Info size={14} className="mut" aria-hidden="true" />
      <span>
        The text <code>{text}</code> is read as a missing value.{' '}
        <button type="button" className="btn small" onClick={() => form.change({ keepNullText: true })}>
          Keep it as text
        </button>
      </span>
    </p>
  );
}
