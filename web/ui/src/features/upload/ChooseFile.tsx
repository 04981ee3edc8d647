import { useEffect, useRef, useState } from 'react';
import { Link } from 'wouter';
import { Upload } from '../../ui/icons.ts';
import { canUpload, useUploadTargets } from './targets.ts';
import './upload.css';

interface ChooseFileProps {
  onFile: (file: File) => void;
}

/** A file picker for users who may load files. For other users, a link to the page that explains why not. */
export function ChooseFile({ onFile }: ChooseFileProps) {
  const targets = useUploadTargets();
  if (targets.data && canUpload(targets.data)) return <FilePicker onFile={onFile} label="Load a file" />;
  return (
    <Link className="btn" href="/upload">
      <Upload size={14} aria-hidden="true" />
      Load a file
    </Link>
  );
}

/** A file picker button. A file can also be dropped anywhere on the page. */
export function FilePicker({
  onFile,
  label,
  primary,
}: ChooseFileProps & { label: string; primary?: boolean }) {
  const input = useRef<HTMLInputElement>(null);
  const [over, setOver] = useState(false);
  const [many, setMany] = useState(false);

  useEffect(() => {
    const drag = (event: DragEvent) => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      event.preventDefault();
      setOver(event.type === 'dragover');
      if (event.type !== 'drop') return;
      const [file, second] = event.dataTransfer.files;
      setMany(second !== undefined);
      if (file && !second) onFile(file);
    };
    const kinds = ['dragover', 'dragleave', 'drop'] as const;
    for (const kind of kinds) window.addEventListener(kind, drag);
    return () => {
      for (const kind of kinds) window.removeEventListener(kind, drag);
    };
  }, [onFile]);

  return (
    <>
      {many && (
        <span role="alert" className="sm bad">
          Drop one file at a time.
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
        hidden
        aria-label="File to load"
        onChange={(event) => event.target.files?.[0] && onFile(event.target.files[0])}
      />
      {over && <div className="drop-here">Drop the file to load it into a table</div>}
    </>
  );
}
