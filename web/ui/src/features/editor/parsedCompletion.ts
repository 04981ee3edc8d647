import { CompletionContext, type CompletionSource } from '@codemirror/autocomplete';
import { ensureSyntaxTree } from '@codemirror/language';
import { TEXT_MAX } from './columnCompletion.ts';

/**
 * Gives a synchronous source the complete syntax tree. CodeMirror parses for at most 20 ms after a keystroke,
 * and does not repeat a completion that found no word in an unfinished tree.
 */
export const afterParsing =
  (source: CompletionSource): CompletionSource =>
  (context) => {
    const { state, pos, explicit, view } = context;
    if (state.doc.length > TEXT_MAX) return source(context);
    ensureSyntaxTree(state, state.doc.length, Number.POSITIVE_INFINITY);
    // Only the next state sees the new tree.
    return source(new CompletionContext(state.update().state, pos, explicit, view));
  };
