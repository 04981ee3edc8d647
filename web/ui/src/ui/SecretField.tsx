import { CopyButton } from './CopyButton.tsx';

/** Shows a secret that the server returns only once, for copying. */
export function SecretField({ label, value }: { label: string; value: string }) {
  return (
    <div className="row">
      <input
        className="field tall mono grow"
        aria-label={label}
        readOnly
        value={value}
        onFocus={(event) => event.target.select()}
      />
      {/* Browsers offer the clipboard only over HTTPS and on loopback. */}
      {navigator.clipboard && <CopyButton text={value} label="Copy" />}
    </div>
  );
}
