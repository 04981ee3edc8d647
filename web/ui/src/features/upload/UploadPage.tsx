import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { useLocation } from 'wouter';
import { loadCatalog } from '../../api/index.ts';
import type { Catalog } from '../../api/types.ts';
import { previewFile, type UploadTargets } from '../../api/uploads.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { bytes } from '../../ui/format.ts';
import { Loading } from '../../ui/Loading.tsx';
import { FileNotes } from './FileNotes.tsx';
import { FileRows } from './FileRows.tsx';
import { LoadedNote } from './LoadedNote.tsx';
import { LoadProgress } from './LoadProgress.tsx';
import type { Loaded } from './load.ts';
import { NoPreview } from './NoPreview.tsx';
import { failureFrom } from './OptionFields.tsx';
import { OptionSections } from './OptionSections.tsx';
import { FORMAT_OPTIONS, formatByName, LOAD_OPTIONS, optionsFor } from './options.ts';
import {
  type Choices,
  nameForTable,
  numberColumn,
  plannedColumns,
  problemOf,
  requestOf,
  type Target,
} from './plan.ts';
import { TargetFields } from './TargetFields.tsx';
import { defaultTarget, useUploadTargets } from './targets.ts';
import { useLoad } from './useLoad.ts';

interface UploadPageProps {
  file: File;
  /** The namespace and table that were open in the catalog, used as the default target. */
  namespace: string | undefined;
  table: string | undefined;
  onClose: () => void;
}

/** Previews how a file will be parsed and loads it into a table. */
export function UploadPage(props: UploadPageProps) {
  const catalog = useQuery({ queryKey: ['catalog'], queryFn: loadCatalog });
  const targets = useUploadTargets();
  useEffect(() => {
    document.title = `Load ${props.file.name} · Weir`;
  }, [props.file]);
  const error = catalog.error ?? targets.error;
  if (error) return <ErrorNote error={error} />;
  if (!catalog.data || !targets.data) return <Loading />;
  return <UploadForm {...props} catalog={catalog.data} targets={targets.data} />;
}

function UploadForm(props: UploadPageProps & { catalog: Catalog; targets: UploadTargets }) {
  const { file, catalog, targets, onClose } = props;
  const [, navigate] = useLocation();
  const [choices, setChoices] = useState<Choices>(() => ({
    target: defaultTarget(catalog, targets, { ...props, proposed: nameForTable(file.name) }),
    options: {},
    names: {},
    types: {},
    key: undefined,
  }));
  const { target, options } = choices;

  const table = target.columns ? `${target.namespace}.${target.name}` : '';
  const preview = useQuery({
    queryKey: ['preview', file.name, file.size, file.lastModified, table, options],
    queryFn: ({ signal }) => previewFile(file, table, options, signal),
    placeholderData: keepPreviousData,
  });

  const open = ({ namespace, name }: Target) => {
    onClose();
    navigate(`/catalog/${encodeURIComponent(namespace)}/${encodeURIComponent(name)}`);
  };
  const leave = ({ rejected, notes }: Loaded, loadedInto: Target) => {
    if (rejected === 0 && notes.length === 0) open(loadedInto);
  };
  const { start, cancel, reset, isLoading, progress, error, loaded } = useLoad(file, leave);
  const change = (changed: Partial<Choices>) => {
    reset();
    setChoices({ ...choices, ...changed });
  };

  const found = preview.data ?? null;
  const columns = plannedColumns(found, choices);
  const format = options.format ?? found?.format ?? formatByName(file.name, preview.data === null);
  const reading = optionsFor(FORMAT_OPTIONS, format, target.columns !== null, found?.sheets);
  const loading = optionsFor(LOAD_OPTIONS, format, target.columns !== null);
  const shown = [...reading, ...loading].map((field) => field.name);
  const failures = [preview.error, error].filter(Boolean).map((failure) => failureFrom(failure, shown));
  const notes = (found?.notes ?? []).filter(
    (note) => !note.refuses || note.option !== 'onError' || options.onError !== 'report',
  );
  const fields = { explicit: options, detected: found?.options ?? {}, notes, failures };
  const setOptions = (given: Choices['options']) => change({ options: given });

  const problem = problemOf(columns, target, catalog);
  const numbered = found !== null && !target.columns && !columns.some((column) => column.key);
  const ready = !preview.isFetching && !preview.error && !problem && !notes.some((note) => note.refuses);

  return (
    <>
      <header className="page-head">
        <nav className="crumb" aria-label="Breadcrumb">
          <h1>Load {file.name}</h1>
          <span>{bytes(file.size)}</span>
        </nav>
        <span className="grow" />
        <button type="button" className="btn ghost" onClick={onClose}>
          Back
        </button>
        <button
          type="button"
          className="btn primary"
          disabled={!ready || isLoading || loaded !== undefined}
          onClick={() => start({ target, request: requestOf(found, columns, choices) })}
        >
          Load
        </button>
      </header>
      {isLoading && <LoadProgress size={file.size} progress={progress} onCancel={cancel} />}
      {loaded ? (
        <div className="page-body">
          <LoadedNote loaded={loaded} onOpen={() => open(target)} />
        </div>
      ) : (
        <div className="page-body upload" inert={isLoading}>
          <form
            className="card scroll"
            aria-label="Load options"
            onSubmit={(event) => event.preventDefault()}
          >
            <h2>Destination</h2>
            <TargetFields
              catalog={catalog}
              targets={targets}
              target={target}
              proposed={nameForTable(file.name)}
              onChange={(chosen) =>
                change(
                  chosen.columns === target.columns
                    ? { target: chosen }
                    : { target: chosen, names: {}, types: {}, key: undefined },
                )
              }
            />
            <OptionSections loading={loading} reading={reading} {...fields} onChange={setOptions} />
          </form>
          <div className="upload-main" aria-busy={preview.isFetching}>
            {!preview.isPending && (
              <FileNotes
                failures={failures.filter((failure) => !failure.option)}
                notes={notes.filter((note) => !note.option || !shown.includes(note.option))}
                problem={problem}
              />
            )}
            {numbered && (
              <p className="sm t2">
                No primary key is selected. Rows will be numbered in a new column, {numberColumn(columns)}.
              </p>
            )}
            {preview.isPending && <Loading label="Previewing the file" />}
            {found && <FileRows preview={found} columns={columns} choices={choices} onChange={change} />}
            {preview.data === null && <NoPreview choices={choices} onChange={change} />}
          </div>
        </div>
      )}
    </>
  );
}
