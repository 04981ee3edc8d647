import { WORLD_MAP } from '../../charts/mapFiles.ts';
import { COUNTRY_MAPS, countryName } from '../../charts/mapNames.ts';
import { SelectField } from './fields.tsx';

const COUNTRIES = COUNTRY_MAPS.map((code) => ({ code, name: countryName(code) })).sort((a, b) =>
  a.name.localeCompare(b.name),
);

/** Chooses the map of a region map. */
export function MapField(props: { value: string | undefined; onChange: (map: string | undefined) => void }) {
  return (
    <SelectField label="Map" {...props}>
      <option value="">Detect from the values</option>
      <option value={WORLD_MAP}>Countries of the world</option>
      <optgroup label="States or provinces of">
        {COUNTRIES.map(({ code, name }) => (
          <option key={code} value={code}>
            {name}
          </option>
        ))}
      </optgroup>
    </SelectField>
  );
}
