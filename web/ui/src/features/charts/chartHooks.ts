import { useCallback, useEffect, useMemo, useState } from 'react';
import type { ChartSpec } from '../../api/types.ts';
import type { ResultData } from './data.ts';
import { loadAssets, loadEngine, loadedEngine } from './loadEngine.ts';

interface Size {
  width: number;
  height: number;
}

/** Observes the size of an element. Measuring it directly would force a layout for each chart. */
export function useSize(box: React.RefObject<HTMLDivElement | null>): Size | null {
  const [size, setSize] = useState<Size | null>(null);
  useEffect(() => {
    const element = box.current;
    if (!element) return;
    const observer = new ResizeObserver(([entry]) => {
      if (!entry) return;
      const width = Math.round(entry.contentRect.width);
      const height = Math.round(entry.contentRect.height);
      setSize((old) => (old?.width === width && old.height === height ? old : { width, height }));
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, [box]);
  return size;
}

/** Returns a function that throws an error to the nearest error boundary, from outside of React. */
export function useFailure(): (error: unknown) => void {
  const [, setState] = useState();
  return useCallback(
    (error) =>
      setState(() => {
        throw error;
      }),
    [],
  );
}

/** Returns the engine once it and the chart's map outlines, if any, have loaded. */
export function useEngine(spec: ChartSpec, data: ResultData, fail: (error: unknown) => void) {
  const [engine, setEngine] = useState(() => loadedEngine(spec.type));
  useEffect(() => {
    if (!engine) loadEngine(spec.type).then(setEngine, fail);
  }, [engine, spec.type, fail]);
  const assets = useMemo(() => engine && loadAssets(spec, data), [engine, spec, data]);
  const [loaded, setLoaded] = useState<Promise<void>>();
  useEffect(() => {
    let current = true;
    assets?.then(() => current && setLoaded(assets), fail);
    return () => {
      current = false;
    };
  }, [assets, fail]);
  return !assets || assets === loaded ? engine : undefined;
}
