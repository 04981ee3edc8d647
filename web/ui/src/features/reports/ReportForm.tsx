import { type ReactNode, useState } from 'react';
import type { ReportSpec } from '../../api/reports.ts';
import type { ReportResponse } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { isSame } from '../resources/changes.ts';
import { metadataOf } from '../resources/names.ts';
import { FormDialog, FormSection } from '../schedules/FormDialog.tsx';
import { ScheduleFields } from '../schedules/ScheduleFields.tsx';
import { SignInWarning } from '../schedules/SignInWarning.tsx';
import { ConditionFields } from './ConditionFields.tsx';
import { ChartOptions, contentOf, SourceSelect, SqlField } from './ContentFields.tsx';
import { DateFields } from './DateFields.tsx';
import { FilterFields } from './FilterFields.tsx';
import { RecipientFields } from './RecipientFields.tsx';
import { type SourceRef, sourceRefOf, useSource } from './source.ts';
import { allowsCsv, changedFields, FORMATS, type Format, withContent } from './spec.ts';
import { useSaveReport } from './useSaveReport.ts';
import './reports.css';

interface ReportFormProps {
  label: string;
  initial: { namespace: string; spec: ReportSpec };
  /** The report that is edited; undefined for a new one. */
  stored?: ReportResponse;
  /** Notes that are shown above the fields. */
  notes?: ReactNode;
  onSaved: (saved: ReportResponse) => void;
  onClose: () => void;
}

/** Creates or edits a report or an alert. */
export function ReportForm({ label, initial, stored, notes, onSaved, onClose }: ReportFormProps) {
  const [original] = useState(initial.spec);
  const [spec, setSpec] = useState(original);
  const [namespace, setNamespace] = useState(initial.namespace);
  const { content } = spec;
  const ref = sourceRefOf(namespace, content);
  const source = useSource(ref);
  const { save, conflict } = useSaveReport(stored, onSaved);
  const change = (part: Partial<ReportSpec>) => setSpec((old) => ({ ...old, ...part }));
  const chooseSource = (next: (SourceRef & { title: string }) | null) => {
    const untitled = spec.title === '' || spec.title === source.data?.title;
    if (next) setNamespace(metadataOf(next.slug).namespace ?? 'default');
    setSpec({
      ...withContent(spec, next ? contentOf(next) : { sql: '' }),
      ...(untitled && next && { title: next.title }),
    });
  };
  return (
    <FormDialog
      label={label}
      dirty={!isSame(spec, original)}
      problem={
        save.error ? (
          <ErrorNote error={save.error} />
        ) : (
          conflict && <Conflict theirs={conflict} mine={changedFields(original, spec)} />
        )
      }
      actions={
        <button type="submit" className="btn primary" disabled={save.isPending}>
          {conflict ? 'Save my changes' : 'Save'}
        </button>
      }
      onSubmit={() => save.mutate({ namespace, spec })}
      onClose={onClose}
    >
      {notes}
      <FormSection title="Content">
        <div className="field-row">
          <SourceSelect
            value={ref}
            isQuery={content.sql !== undefined}
            namespace={stored && namespace}
            onChange={chooseSource}
          />
          {ref && (
            <label>
              <span>Charts</span>
              <select
                className="field"
                value={content.chart ?? ''}
                onChange={(event) =>
                  setSpec(withContent(spec, { ...content, chart: event.target.value || undefined }))
                }
              >
                <option value="">All</option>
                <ChartOptions source={source.data} chosen={content.chart} />
              </select>
            </label>
          )}
          <label>
            <span>Format</span>
            <select
              className="field"
              value={spec.format ?? 'Pdf'}
              onChange={(event) => change({ format: event.target.value as Format })}
            >
              {Object.entries(FORMATS).map(([format, { label: name }]) => (
                <option key={format} value={format} disabled={format === 'Csv' && !allowsCsv(content)}>
                  {name}
                </option>
              ))}
            </select>
          </label>
        </div>
        {source.error && <ErrorNote error={source.error} />}
        {source.data && (
          <FilterFields
            source={source.data}
            values={content.filters ?? {}}
            onChange={(filters) => change({ content: { ...content, filters } })}
          />
        )}
        {source.data?.kind === 'dashboard' && (
          <DateFields spec={spec} source={source.data} onChange={(next) => change({ content: next })} />
        )}
        {content.sql !== undefined && (
          <SqlField
            label="Query"
            value={content.sql}
            onChange={(sql) => change({ content: { ...content, sql } })}
          />
        )}
        <div className="field-row">
          <label className="grow">
            <span>Title</span>
            <input
              className="field"
              required
              maxLength={200}
              value={spec.title}
              onChange={(event) => change({ title: event.target.value })}
            />
          </label>
        </div>
      </FormSection>
      <FormSection title="Recipients">
        <RecipientFields
          report={stored?.slug}
          source={ref}
          recipients={spec.recipients}
          onChange={(recipients) => change({ recipients })}
        />
      </FormSection>
      <FormSection title="Schedule">
        <SignInWarning editing />
        <ScheduleFields
          value={spec}
          onChange={({ schedule, after }) => change({ schedule, after: after?.length ? after : undefined })}
        />
      </FormSection>
      <FormSection title="Alert">
        <ConditionFields spec={spec} source={source.data} onChange={(condition) => change({ condition })} />
      </FormSection>
      <FormSection title="Failures">
        <div className="field-row">
          <label className="grow">
            <span>Email address to notify when a run fails</span>
            <input
              className="field"
              inputMode="email"
              maxLength={320}
              placeholder="The owner’s address"
              value={spec.failuresTo ?? ''}
              onChange={(event) => change({ failuresTo: event.target.value.trim() || undefined })}
            />
          </label>
        </div>
      </FormSection>
    </FormDialog>
  );
}

function Conflict({ theirs, mine }: { theirs: string[]; mine: string[] }) {
  const both = theirs.filter((field) => mine.includes(field));
  return (
    <p className="note report-warning" role="alert">
      <b className="warn">Not saved: this report was changed while you were editing it</b>
      {theirs.length > 0 && ` (${theirs.join(', ')})`}.{' '}
      {both.length > 0
        ? `Saving replaces the changes to ${both.join(', ')} with yours and retains the others.`
        : 'Saving adds your changes and retains those.'}{' '}
      The report may then run with your privileges, so cancel and review it if you are unsure.
    </p>
  );
}
