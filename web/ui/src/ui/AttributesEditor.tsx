import { ATTRIBUTE_NAME, type AttributeDraft } from './attributes.ts';
import { Plus, X } from './icons.ts';
import './attributes.css';

const LINES_MAX = 5;

interface AttributesEditorProps {
  drafts: AttributeDraft[];
  hint: string;
  onChange: (drafts: AttributeDraft[]) => void;
}

/** Edits the attributes of a user or guest. */
export function AttributesEditor({ drafts, hint, onChange }: AttributesEditorProps) {
  const set = (index: number, fields: Partial<AttributeDraft>) =>
    onChange(drafts.map((draft, i) => (i === index ? { ...draft, ...fields } : draft)));
  return (
    <fieldset className="attributes">
      <legend>Attributes</legend>
      <span className="sm t2">{hint}</span>
      {drafts.map(({ name, lines }, i) => (
        <div key={i} className="attribute">
          <input
            className="field"
            aria-label={`Name of attribute ${i + 1}`}
            placeholder="region"
            title="Lowercase letters, digits and underscores"
            required
            pattern={ATTRIBUTE_NAME.source}
            value={name}
            onChange={(event) => set(i, { name: event.target.value })}
          />
          <textarea
            className="field"
            aria-label={`Values of attribute ${i + 1}`}
            placeholder="One value on each line"
            required
            rows={Math.min(LINES_MAX, lines.split('\n').length)}
            value={lines}
            onChange={(event) => set(i, { lines: event.target.value })}
          />
          <button
            type="button"
            className="btn ghost icon"
            aria-label={`Remove attribute ${i + 1}`}
            onClick={() => onChange(drafts.filter((_, at) => at !== i))}
          >
            <X size={14} aria-hidden="true" />
          </button>
        </div>
      ))}
      <div>
        <button
          type="button"
          className="btn small"
          onClick={() => onChange([...drafts, { name: '', lines: '' }])}
        >
          <Plus size={12} aria-hidden="true" />
          Add attribute
        </button>
      </div>
    </fieldset>
  );
}
