import { useEffect, useState } from 'react';

/** Returns `text` once it has not changed for `millis`, or at once if `millis` is 0. */
export function useDebounced(text: string, millis: number): string {
  const [debounced, setDebounced] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setDebounced(text), millis);
    return () => clearTimeout(timer);
  }, [text, millis]);
  return millis === 0 ? text : debounced;
}
