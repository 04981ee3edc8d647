import { useId } from 'react';
import type { NumberFormatSpec } from '../../../api/types.ts';
import { withoutEmpty } from '../../charts/display.ts';

type Kind = NonNullable<NumberFormatSpec['kind']>;

const FORMATS: Record<Kind, string> = {
  Number: 'Number',
  Percent: 'Percent (1 = 100%)',
  Duration: 'Duration',
  Money: 'Currency',
  Bytes: 'Bytes',
  Date: 'Date',
  Identifier: 'ID or year',
};
const DECIMALS_MAX = 10;

interface FormatFieldsProps {
  format: NumberFormatSpec | undefined;
  onChange: (format: NumberFormatSpec | undefined) => void;
}

/** Edits a number format. An undefined format leaves the choice to the model or the chart. */
export function FormatFields({ format, onChange }: FormatFieldsProps) {
  const currencies = useId();
  const change = (part: { [K in keyof NumberFormatSpec]: NumberFormatSpec[K] | undefined }) =>
    onChange(withoutEmpty<NumberFormatSpec>({ ...format, ...part }));
  const money = format?.kind === 'Money';
  return (
    <>
      <label className="slot">
        <span className="sm t2">Format</span>
        <select
          className="field grow"
          value={format ? (format.kind ?? 'Number') : ''}
          onChange={(event) => {
            const kind = event.target.value as Kind | '';
            // `unit` holds either a unit or a currency code, so reset it when switching between the two.
            if (kind) change(kind === 'Money' || money ? { kind, unit: '' } : { kind });
            else onChange(undefined);
          }}
        >
          <option value="">Automatic</option>
          {Object.entries(FORMATS).map(([kind, title]) => (
            <option key={kind} value={kind}>
              {title}
            </option>
          ))}
        </select>
      </label>
      <div className="slot">
        <label className="slot grow">
          <span className="sm t2">{money ? 'Currency' : 'Unit'}</span>
          <input
            className="field grow"
            value={format?.unit ?? ''}
            maxLength={20}
            {...(money && { list: currencies, placeholder: 'USD, EUR, …' })}
            onChange={(event) => change({ unit: event.target.value })}
          />
        </label>
        {money && <Currencies id={currencies} />}
        <label className="row sm t2">
          Decimals
          <input
            className="field digits"
            type="number"
            min={0}
            max={DECIMALS_MAX}
            value={format?.decimals ?? ''}
            onChange={({ target: { value } }) =>
              change({
                decimals:
                  value === '' ? undefined : Math.min(DECIMALS_MAX, Math.max(0, Math.round(Number(value)))),
              })
            }
          />
        </label>
      </div>
      <label className="slot check">
        <input
          type="checkbox"
          checked={format?.compact ?? false}
          onChange={(event) => change({ compact: event.target.checked })}
        />
        Compact: 2.54M for 2,540,000
      </label>
    </>
  );
}

function Currencies({ id }: { id: string }) {
  const names = new Intl.DisplayNames('en', { type: 'currency' });
  return (
    <datalist id={id}>
      {Intl.supportedValuesOf('currency').map((code) => (
        <option key={code} value={code} label={names.of(code)} />
      ))}
    </datalist>
  );
}
