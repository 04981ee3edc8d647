import { WeirError } from '../../api/client.ts';
import type { FileNote, Options } from '../../api/uploads.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Choice, TextField } from './Choice.tsx';
import { Note } from './Note.tsx';
import type { FileOption } from './options.ts';
import { optionIn } from './plan.ts';

/** An error and the option that resolves it. */
export interface Failure {
  error: unknown;
  option: string | undefined;
}

/** Finds the option that an error mentions, so that the error is shown next to that option. */
export function failureFrom(error: unknown, shown: string[]): Failure {
  const text = error instanceof WeirError ? `${error.message} ${error.hint}` : '';
  return { error, option: optionIn(text, shown) };
}

export interface OptionFieldsProps {
  fields: FileOption[];
  /** The options that the user has set. */
  explicit: Options;
  /** The options that the server has detected. */
  detected: Options;
  notes: FileNote[];
  failures: Failure[];
  onChange: (explicit: Options) => void;
}

const AUTOMATIC = '\0automatic';

/** The form fields of file options, each followed by its warnings and errors. */
export function OptionFields({ fields, explicit, detected, notes, failures, onChange }: OptionFieldsProps) {
  const change = (name: string, value: string | undefined) => {
    const { [name]: _, ...others } = explicit;
    onChange(value === undefined ? others : { ...others, [name]: value });
  };
  return (
    <div className="option-fields">
      {fields.map(({ name, label, choices, example }) => {
        const optionNotes = notes.filter((note) => note.option === name);
        const failed = failures.filter((failure) => failure.option === name);
        const value = explicit[name] ?? detected[name];
        return (
          <div key={name} className={optionNotes.length + failed.length > 0 ? 'wide' : undefined}>
            <span aria-hidden="true">{label}</span>
            {choices ? (
              <Choice
                label={label}
                value={value ?? AUTOMATIC}
                choices={[[AUTOMATIC, 'automatic'], ...choices]}
                example={example}
                onChange={(text) => change(name, text === AUTOMATIC ? undefined : text)}
              />
            ) : (
              <TextField
                label={label}
                value={value ?? ''}
                placeholder={example && `e.g. ${example}`}
                onDone={(text) => text !== (value ?? '') && change(name, text || undefined)}
              />
            )}
            {optionNotes.map((note) => (
              <Note key={note.message} note={note} />
            ))}
            {failed.map(({ error }) => (
              <ErrorNote key={String(error)} error={error} />
            ))}
          </div>
        );
      })}
    </div>
  );
}
