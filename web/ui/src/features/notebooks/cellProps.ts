import type { WeirError } from '../../api/client.ts';
import type { CellProgress, NotebookCell } from '../../api/types.ts';
import type { Point } from './CodeEditor.tsx';
import type { Collaborator } from './collaborators.ts';
import type { Thread } from './comments.ts';

/** The actions on cells. Each takes the name of the cell. */
export interface CellActions {
  select: (name: string) => void;
  run: (name: string) => void;
  /** Runs the cell in the background, on a worker. */
  runInBackground: (name: string) => void;
  cancelRun: (run: CellProgress) => void;
  runFromHere: (name: string) => void;
  /** Runs the cell and then the cells that depend on it. */
  runWithDependents: (name: string) => void;
  /** Defines a parameter that the cell uses. */
  addParameter: (name: string, parameter: string) => void;
  saveSnippet: (name: string) => void;
  /** Shows or hides the comments of the cell. */
  comment: (name: string) => void;
  /** Runs the cell and focuses the next one. */
  next: (name: string) => void;
  edit: (name: string, point?: Point) => void;
  leave: (name: string) => void;
  rename: (name: string, wanted: string) => void;
  /** Moves the cell up (-1) or down (1). */
  step: (name: string, by: number) => void;
  /** Moves the cell above or below another cell. */
  drop: (name: string, target: string, below: boolean) => void;
  duplicate: (name: string) => void;
  remove: (name: string) => void;
}

export interface CellProps {
  slug: string;
  cell: NotebookCell;
  editable: boolean;
  editing: { point: Point | null } | null;
  failure: WeirError | undefined;
  /** The reason why the result that the cell shows is out of date. */
  stale: string | undefined;
  /** The latest background run of the cell, unless it succeeded. */
  run: CellProgress | undefined;
  /** The error from submitting a background run, if any. */
  submitError: unknown;
  /** Other users whose focus is on this cell. */
  collaborators: Collaborator[];
  /** The comment threads on this cell. */
  threads: Thread[];
  /** Whether the comments are shown. */
  commenting: boolean;
  actions: CellActions;
}
