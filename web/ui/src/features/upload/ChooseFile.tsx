import { useCallback, useLayoutEffect, useRef, useState } from 'react';
import { Link } from 'wouter';
import { Upload } from '../../ui/icons.ts';
import { canUpload, useUploadTargets } from './targets.ts';
import './upload.css';

const FILES_MAX = 50;

interface ChooseFileProps {
  onFiles: (files: File[]) => void;
}

/** A file picker for users who may load files. For other users, a link to the page that explains why not. */
export function ChooseFile({ onFiles }: ChooseFileProps) {
  const targets = useUploadTargets();
  if (targets.data && canUpload(targets.data)) return <FilePicker onFiles={onFiles} label="Load a file" />;
  return (
    <Link className="btn" href="/upload">
      <Upload size={14} aria-hidden="true" />
      Load a file
    </Link>
  );
}

/** A file picker button. Files can also be dropped anywhere on the page. */
export function FilePicker({
  onFiles,
  label,
  primary,
}: ChooseFileProps & { label: string; primary?: boolean }) {
  const input = useRef<HTMLInputElement>(null);
  const [over, setOver] = useState(false);
  const [many, setMany] = useState(false);
  const choose = useCallback(
    (chosen: FileList | null) => {
      const files = [...(chosen ?? [])];
      setMany(files.length > FILES_MAX);
      if (files.length > 0 && files.length <= FILES_MAX) onFiles(files);
    },
    [onFiles],
  );

  useLayoutEffect(() => {
    const drag = (event: DragEvent) => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      event.preventDefault();
      setOver(event.type === 'dragover');
      if (event.type === 'drop') choose(event.dataTransfer.files);
    };
    const kinds = ['dragover', 'dragleave', 'drop'] as const;
    for (const kind of kinds) window.addEventListener(kind, drag);
    return () => {
      for (const kind of kinds) window.removeEventListener(kind, drag);
    };
  }, [choose]);

  return (
    <>
      {many && (
        <span role="alert" className="sm bad">
          Choose at most {FILES_MAX} files at a time.
        </span>
      )}
      <button
        type="button"
        className={primary ? 'btn primary' : 'btn'}
        onClick={() => input.current?.click()}
      >
        <Upload size={14} aria-hidden="true" />
        {label}
      </button>
      <input
        ref={input}
        type="file"
        multiple
        hidden
        aria-label="File to load"
        onChange={(event) => choose(event.target.files)}
      />
      {over && <div className="drop-here">Drop files to load each into a table</div>}
    </>
  );
}
