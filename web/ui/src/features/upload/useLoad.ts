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
export function useLoad(file: File, onLoaded: (loaded: Loaded, target: Target) => void) {
  const client = useQueryClient();
  const stop = useRef<AbortController>(null);
  const [progress, setProgress] = useState<Progress>({ sent: 0 });
  const { mutate, reset, isPending, error, data } = useMutation({
    mutationFn: ({ target, request }: LoadVariables) => {
      stop.current = new AbortController();
      setProgress({ sent: 0 });
      return load(file, target, request, setProgress, stop.current.signal);
    },
    // The cached catalog and table data are now stale.
    onSettled: () => client.invalidateQueries({ predicate: ({ queryKey }) => queryKey[0] !== 'preview' }),
  });
  return {
    start: (variables: LoadVariables) =>
      mutate(variables, { onSuccess: (loaded) => onLoaded(loaded, variables.target) }),
    cancel: () => stop.current?.abort(cancelled()),
    /** Clears the last error. */
    reset,
    isLoading: isPending,
    progress,
    error,
    loaded: data,
  };
}
