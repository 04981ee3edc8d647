import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { Fragment, useLayoutEffect, useRef, useState } from 'react';
import {
  addNotebookComment,
  deleteNotebookComment,
  findNotebookUsers,
  resolveNotebookComment,
} from '../../api/index.ts';
import type { Comment } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { ago, dateTime } from '../../ui/format.ts';
import { Trash2 } from '../../ui/icons.ts';
import { commentsKey, mentionAt, openThreads, splitMentions, type Thread } from './comments.ts';
import './comments.css';

const COMMENT_CHARACTERS_MAX = 5000;

interface CellCommentsProps {
  slug: string;
  cell: string;
  threads: Thread[];
  /** Whether the comment field takes the focus when it appears. */
  focused?: boolean;
}

/** The comment threads of a cell, and a form to start another. */
export function CellComments({ slug, cell, threads, focused = false }: CellCommentsProps) {
  const [showResolved, setShowResolved] = useState(false);
  const open = openThreads(threads);
  const resolvedCount = threads.length - open.length;
  return (
    <section className="comments" aria-label={`Comments on ${cell}`}>
      {(showResolved ? threads : open).map((thread) => (
        <ThreadView key={thread.first.id} slug={slug} thread={thread} />
      ))}
      {resolvedCount > 0 && (
        <button type="button" className="btn ghost small" onClick={() => setShowResolved(!showResolved)}>
          {showResolved ? 'Hide' : 'Show'} {resolvedCount} resolved
        </button>
      )}
      <CommentBox slug={slug} to={{ cell }} label={`Comment on ${cell}`} button="Comment" focused={focused} />
    </section>
  );
}

function ThreadView({ slug, thread: { first, replies } }: { slug: string; thread: Thread }) {
  const client = useQueryClient();
  const isResolved = first.resolvedBy != null;
  const resolve = useMutation({
    mutationFn: () => resolveNotebookComment(slug, first.id, !isResolved),
    onSettled: () => client.invalidateQueries({ queryKey: commentsKey(slug) }),
  });
  return (
    <div className="thread">
      {[first, ...replies].map((comment) => (
        <CommentView key={comment.id} slug={slug} comment={comment} />
      ))}
      {resolve.error && <ErrorNote error={resolve.error} />}
      <div className="row">
        {isResolved && <span className="sm mut">Resolved by {first.resolvedBy}</span>}
        <button
          type="button"
          className="btn small"
          disabled={resolve.isPending}
          onClick={() => resolve.mutate()}
        >
          {isResolved ? 'Reopen' : 'Resolve'}
        </button>
      </div>
      {!isResolved && (
        <CommentBox slug={slug} to={{ thread: first.id }} label={`Reply to ${first.author}`} button="Reply" />
      )}
    </div>
  );
}

function CommentView({ slug, comment }: { slug: string; comment: Comment }) {
  const client = useQueryClient();
  const { id, thread, author, text, writtenEpochMillis, deletable } = comment;
  const remove = useMutation({
    mutationFn: () => deleteNotebookComment(slug, id),
    onSettled: () => client.invalidateQueries({ queryKey: commentsKey(slug) }),
  });
  const deleteLabel = id === thread ? 'Delete the thread' : 'Delete the reply';
  return (
    <div className="comment">
      <p className="row sm">
        <b>{author}</b>
        <time
          className="mut"
          dateTime={new Date(writtenEpochMillis).toISOString()}
          title={dateTime(writtenEpochMillis)}
        >
          {ago(writtenEpochMillis)}
        </time>
        <span className="grow" />
        {deletable && (
          <button
            type="button"
            className="btn ghost small icon"
            aria-label={`${deleteLabel} of ${author}`}
            title={deleteLabel}
            disabled={remove.isPending}
            onClick={() => remove.mutate()}
          >
            <Trash2 size={12} aria-hidden="true" />
          </button>
        )}
      </p>
      <p className="comment-text">
        {splitMentions(text).map((part, i) => (
          <Fragment key={`${i}-${part}`}>{part.startsWith('@') ? <b>{part}</b> : part}</Fragment>
        ))}
      </p>
      {remove.error && <ErrorNote error={remove.error} />}
    </div>
  );
}

interface CommentBoxProps {
  slug: string;
  to: { cell: string } | { thread: string };
  label: string;
  button: string;
  focused?: boolean;
}

/** The form for a comment or reply. After `@`, it suggests users who can view the notebook. */
function CommentBox({ slug, to, label, button, focused }: CommentBoxProps) {
  const client = useQueryClient();
  const box = useRef<HTMLTextAreaElement>(null);
  const [text, setText] = useState('');
  const [mention, setMention] = useState<string | null>(null);
  useLayoutEffect(() => {
    if (focused) box.current?.focus();
  }, [focused]);
  const users = useQuery({
    queryKey: ['notebook-people', slug, mention],
    queryFn: () => findNotebookUsers(slug, mention ?? ''),
    enabled: mention !== null,
  });
  const suggestions = mention === null ? [] : (users.data ?? []);
  const send = useMutation({
    mutationFn: () => addNotebookComment(slug, { ...to, text }),
    onSuccess: () => {
      setText('');
      // Refocus the field: the submit button disappears, and keystrokes would then trigger shortcuts.
      box.current?.focus();
      return client.invalidateQueries({ queryKey: commentsKey(slug) });
    },
  });
  const updateMention = ({ value, selectionStart }: HTMLTextAreaElement) =>
    setMention(mentionAt(value, selectionStart));
  const insertMention = (name: string) => {
    const area = box.current;
    if (!area || mention === null) return;
    const from = area.selectionStart - mention.length;
    setText(`${text.slice(0, from)}${name} ${text.slice(area.selectionStart)}`);
    setMention(null);
    area.focus();
  };
  return (
    <form
      className="comment-box"
      onSubmit={(event) => {
        event.preventDefault();
        if (text.trim()) send.mutate();
      }}
    >
      <textarea
        ref={box}
        className="field"
        aria-label={label}
        placeholder={`${label}. Use @name to mention a user.`}
        rows={text ? 3 : 1}
        maxLength={COMMENT_CHARACTERS_MAX}
        value={text}
        onChange={({ target }) => {
          setText(target.value);
          updateMention(target);
        }}
        onKeyDown={(event) => {
          const [first] = suggestions;
          if (first && (event.key === 'Tab' || event.key === 'Enter')) insertMention(first.name);
          else if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
            event.currentTarget.form?.requestSubmit();
          } else if (event.key === 'Escape' && mention !== null) setMention(null);
          else return;
          event.preventDefault();
          event.stopPropagation();
        }}
      />
      {suggestions.length > 0 && (
        <ul className="comment-people" aria-label="Users">
          {suggestions.map(({ name, displayName }) => (
            <li key={name}>
              <button type="button" className="btn small" onClick={() => insertMention(name)}>
                {name}
                {displayName && displayName !== name && <span className="mut">{displayName}</span>}
              </button>
            </li>
          ))}
        </ul>
      )}
      {text && (
        <button type="submit" className="btn small primary" disabled={send.isPending || !text.trim()}>
          {button}
        </button>
      )}
      {send.error && <ErrorNote error={send.error} />}
    </form>
  );
}
