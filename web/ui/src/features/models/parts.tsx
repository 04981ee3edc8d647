import type { ReactNode } from 'react';
import { CircleAlert } from '../../ui/icons.ts';
import { DeferredInput, RemoveButton } from '../structured-query/controls.tsx';
import type { Field } from '../structured-query/fields.ts';
import type { CatalogRelation } from '../structured-query/tables.ts';
import { identifierFrom, type ModelSpec, NAME_MAX } from './modelSpec.ts';
import type { Problem } from './problems.ts';
import type { Rename } from './renames.ts';

export interface SectionProps {
  spec: ModelSpec;
  relations: CatalogRelation[];
  fields: Field[];
  problems: Problem[];
  /** The stored model, if its joins, columns and measures cannot be renamed. */
  fixed: ModelSpec | undefined;
  onChange: (spec: ModelSpec, rename?: Rename) => void;
}

export const Section = ({ title, hint, children }: { title: string; hint: string; children: ReactNode }) => (
  <fieldset className="card model-section">
    <legend>{title}</legend>
    <p className="sm mut">{hint}</p>
    {children}
  </fieldset>
);

/** A control with its visible label. The control has the same text as its accessible name. */
export const Labeled = ({
  label,
  wide,
  children,
}: {
  label: string;
  wide?: boolean;
  children: ReactNode;
}) => (
  <div className={`model-field ${wide ? 'wide' : ''}`}>
    <span className="sm t2" aria-hidden="true">
      {label}
    </span>
    {children}
  </div>
);

export function Problems({ problems, place }: { problems: Problem[]; place: string }) {
  return problems
    .filter((problem) => problem.place === place)
    .map(({ message }) => (
      <p key={message} className="model-problem sm bad" role="alert">
        <CircleAlert size={14} aria-hidden="true" />
        {message}
      </p>
    ));
}

interface ItemProps {
  /** Such as "Join 1". */
  label: string;
  problems: Problem[];
  place: string;
  onRemove: () => void;
  children: ReactNode;
}

/** One join, calculated column or measure, with its problems. */
export const Item = ({ label, problems, place, onRemove, children }: ItemProps) => (
  // biome-ignore lint/a11y/useSemanticElements: the enclosing fieldset receives the focus after a removal.
  <div className="model-item" role="group" aria-label={label}>
    <div className="model-fields grow">
      {children}
      <Problems problems={problems} place={place} />
    </div>
    <RemoveButton noun={label.toLowerCase()} onClick={onRemove} />
  </div>
);

interface NameInputProps {
  value: string;
  /** The names that are in use, which may include `value`. */
  taken: string[];
  /** The names that cannot be changed here. */
  fixed: { name: string }[] | undefined;
  onRename: (name: string) => void;
}

export const NameInput = ({ value, taken, fixed, onRename }: NameInputProps) => (
  <Labeled label="Name">
    <DeferredInput
      label="Name"
      live={false}
      {...(fixed?.some(({ name }) => name === value) && {
        readOnly: true,
        title: "Rename it on the model's page, which also updates its charts.",
      })}
      maxLength={NAME_MAX}
      spellCheck={false}
      value={value}
      onCommit={(text) =>
        text.trim() &&
        onRename(
          identifierFrom(
            text,
            taken.filter((name) => name !== value),
          ),
        )
      }
    />
  </Labeled>
);

interface TextInputProps {
  label: string;
  value: string | undefined;
  maxLength: number;
  wide?: boolean;
  placeholder?: string;
  /** Receives undefined for empty text. */
  onChange: (text: string | undefined) => void;
}

export const TextInput = ({ label, value = '', maxLength, wide, placeholder, onChange }: TextInputProps) => (
  <Labeled label={label} wide={wide}>
    <input
      className="field"
      aria-label={label}
      maxLength={maxLength}
      placeholder={placeholder}
      value={value}
      onChange={(event) => onChange(event.target.value || undefined)}
    />
  </Labeled>
);
