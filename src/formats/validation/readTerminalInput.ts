import { TERMINAL_KEYS, type TerminalInput } from '../../protocol/terminal/TerminalInput.ts';
import {
  PATH_CHARS_MAX,
  TERMINALS_MAX,
  TYPED_CHARS_MAX,
} from '../../protocol/terminal/terminalLimits.ts';
import type { Checker } from './Checker.ts';

/** Validates an untrusted input of the workbench. Returns null for any other type of input. */
export function readTerminalInput(
  check: Checker,
  given: Readonly<Record<string, unknown>>,
): TerminalInput | null {
  const { type } = given;
  const terminal = (): number => check.whole(given['terminal'], 'terminal', 1, TERMINALS_MAX);
  const text = (): string => check.text(given['text'], 'text', TYPED_CHARS_MAX);
  switch (type) {
    case 'terminal.type':
      return { type, terminal: terminal(), text: text() };
    case 'terminal.key':
      return { type, terminal: terminal(), key: check.choice(given['key'], 'key', TERMINAL_KEYS) };
    case 'terminal.close':
      return { type, terminal: terminal() };
    case 'file.save':
      return { type, path: check.text(given['path'], 'path', PATH_CHARS_MAX), text: text() };
    default:
      return null;
  }
}
