import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useRef, useState } from 'react';
import { WeirError } from '../../api/client.ts';
import { type Loaded, load, type Progress } from './load.ts';
import type { Request, Target } from './plan.ts';

interface LoadVariables {
  target: Target;
  request: Request;
}

const cancelled = () =>
  new WeirError(400, {
    code: 'CANCELLED',
    message: 'The load was cancelled.',
    hint: 'Nothing was loaded.',
  });

/** Loads a file. The load continues if the user leaves the page, but `onLoaded` is then not called. */
export function useLoad(file: File, onLoaded?: (loaded: Loaded, target: Target) => void, queue?: string) {
  const client = useQueryClient();
  const stop = useRef<AbortController>(null);
  const [progress, setProgress] = useState<Progress>({ sent: 0 });
  const { mutate, reset, isPending, isPaused, error, data } = useMutation({
    ...(queue && { scope: { id: queue } }),
    mutationFn: async ({ target, request, signal }: LoadVariables & { signal: AbortSignal }) => {
      signal.throwIfAborted();
      setProgress({ sent: 0 });
      return load(file, target, request, setProgress, signal);
    },
    // The cached catalog and table data are now stale.
    onSettled: () => client.invalidateQueries({ predicate: ({ queryKey }) => queryKey[0] !== 'preview' }),
  });
  return {
    start: (variables: LoadVariables) => {
      stop.current = new AbortController();
      mutate(
        { ...variables, signal: stop.current.signal },
        { onSuccess: (loaded) => onLoaded?.(loaded, variables.target) },
      );
    },
    cancel: () => stop.current?.abort(cancelled()),
    /** Clears the last error. */
    reset,
    isLoading: isPending,
    /** Whether the load waits for an earlier one in its queue. */
    isWaiting: isPaused,
    progress,
    error,
    loaded: data,
  };
}
