import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { type CalendarSettings, saveCalendar } from '../../api/calendar.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { CalendarFields } from './CalendarFields.tsx';
import { useWarehouseCalendar } from './useWarehouseCalendar.ts';

/** Shows the warehouse's calendar. An administrator can change it, unless the Warehouse resource sets it. */
export function WarehouseCalendar({ admin }: { admin: boolean }) {
  const { data, error } = useWarehouseCalendar();
  const [draft, setDraft] = useState<CalendarSettings>();
  const client = useQueryClient();
  const save = useMutation({
    mutationFn: async (calendar: CalendarSettings) => {
      await saveCalendar(calendar);
      // Every cached chart may depend on the calendar.
      await client.invalidateQueries();
    },
    onSuccess: () => setDraft(undefined),
  });
  if (error) return <ErrorNote error={error} />;
  if (!data) return <Loading lines={2} />;
  const editable = admin && !data.managed;
  return (
    <form
      className="warehouse-calendar"
      onSubmit={(event) => {
        event.preventDefault();
        if (draft) save.mutate(draft);
      }}
    >
      <p className="t2">
        Charts group dates by this calendar, for all users. A dashboard can override it.
        {data.managed && ' The Warehouse resource sets it in spec.calendar.'}
        {!data.managed && !admin && ' Only administrators can change it.'}
      </p>
      <CalendarFields
        value={draft ?? data.calendar}
        onChange={setDraft}
        inherits={false}
        disabled={!editable}
      />
      {save.error && <ErrorNote error={save.error} />}
      {editable && (
        <div className="row">
          <button type="submit" className="btn" disabled={!draft || save.isPending}>
            Save calendar
          </button>
          <span className="sm t2" role="status">
            {save.isSuccess && !draft && 'Saved'}
          </span>
        </div>
      )}
    </form>
  );
}
