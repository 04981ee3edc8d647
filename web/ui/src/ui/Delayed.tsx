import { type ReactNode, useEffect, useState } from 'react';

/** The delay before a loading indicator appears. */
export const LOADING_DELAY_MILLIS = 150;
/** The delay before a skeleton is supplemented with progress details. */
export const PROGRESS_DELAY_MILLIS = 1000;

/** Whether `millis` have passed since `running` became true. */
export function useAfter(running: boolean, millis: number): boolean {
  const [passed, setPassed] = useState(false);
  useEffect(() => {
    setPassed(false);
    if (!running) return;
    const timer = setTimeout(() => setPassed(true), millis);
    return () => clearTimeout(timer);
  }, [running, millis]);
  return running && passed;
}

/** Renders its children after a short delay, so that fast loads do not flicker. */
export function Delayed({ children }: { children: ReactNode }) {
  return useAfter(true, LOADING_DELAY_MILLIS) ? children : null;
}
