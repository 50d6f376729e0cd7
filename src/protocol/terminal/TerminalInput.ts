/** What a user does in the workbench. A run records only this, and never the output. */

/** Ctrl-C, Ctrl-Z, Ctrl-D, Ctrl-L, and closing the editor that `vi` has opened. */
export const TERMINAL_KEYS = ['interrupt', 'suspend', 'endOfFile', 'clear', 'closeEditor'] as const;
export type TerminalKey = (typeof TERMINAL_KEYS)[number];

/** Terminals are numbered from 1. The first input for a number opens that terminal. */
export type TerminalInput =
  /** One typed line or a paste. The Enter after its last line is not part of `text`. */
  | { readonly type: 'terminal.type'; readonly terminal: number; readonly text: string }
  | { readonly type: 'terminal.key'; readonly terminal: number; readonly key: TerminalKey }
  | { readonly type: 'terminal.close'; readonly terminal: number }
  /** Saves the editor's text under an absolute path. */
  | { readonly type: 'file.save'; readonly path: string; readonly text: string };

export const TERMINAL_INPUT = /^(?:terminal\.(?:type|key|close)|file\.save)$/;

export function isTerminalInput(input: { readonly type: string }): input is TerminalInput {
  return TERMINAL_INPUT.test(input.type);
}
