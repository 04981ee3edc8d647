import { useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { listNotebookComments } from '../../api/index.ts';
import type { Comment } from '../../api/types.ts';

/** A comment and its replies. */
export interface Thread {
  first: Comment;
  replies: Comment[];
}

const NONE: Thread[] = [];

export const commentsKey = (slug: string) => ['notebook-comments', slug];

export const openThreads = (threads: Thread[]) => threads.filter(({ first }) => first.resolvedBy == null);

/** Groups comments into threads, by cell name. */
export function threadsOf(comments: Comment[]): Map<string, Thread[]> {
  const cells = new Map<string, Thread[]>();
  const threads = new Map<string, Thread>();
  for (const comment of comments) {
    const thread = threads.get(comment.thread);
    if (thread) {
      thread.replies.push(comment);
      continue;
    }
    const newThread = { first: comment, replies: [] };
    threads.set(comment.thread, newThread);
    cells.set(comment.cell, [...(cells.get(comment.cell) ?? []), newThread]);
  }
  return cells;
}

/** Loads the comment threads of a notebook. Cells without comments share one empty list. */
export function useComments(slug: string) {
  const { data } = useQuery({ queryKey: commentsKey(slug), queryFn: () => listNotebookComments(slug) });
  const threads = useMemo(() => threadsOf(data ?? []), [data]);
  return { threads, of: (cell: string) => threads.get(cell) ?? NONE, isLoaded: data !== undefined };
}

/** Returns the partial name after `@` that is being typed at the caret, or null. */
export const mentionAt = (text: string, caret: number) =>
  /(?:^|[^\p{L}\p{N}_.@-])@([\p{L}\p{N}_.-]*)$/u.exec(text.slice(0, caret))?.[1] ?? null;

/** Splits a comment into @mentions and the text between them. */
export const splitMentions = (text: string) =>
  text.split(/(?<![\p{L}\p{N}_.@-])(@[\p{L}\p{N}_][\p{L}\p{N}_.-]*)/u);
