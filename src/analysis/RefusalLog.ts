/** Finds the inputs that had no effect: faults that the engine refused, and commands that failed or never got a reply. */
import type { Result } from '../base/Result.ts';
import { shorten } from '../base/shorten.ts';
import { isOperatorLine } from '../protocol/isOperatorLine.ts';
import type { ConsoleReply, RequestError } from '../protocol/messages.ts';
import type { WorldInput } from '../protocol/WorldInput.ts';

export interface Refusal {
  /** The place of the input among all that were applied, from 0. */
  readonly input: number;
  /** In English, or the server's own error. */
  readonly text: string;
}

interface PendingCommand {
  readonly input: number;
  readonly console: number;
  /** In lower case. */
  readonly name: string;
  /** It starts `redis-cli --cluster` or a similar program, which runs beside the console's commands. */
  readonly isProgram: boolean;
  /** What the program printed last. */
  output: string;
}

const TEXT_CHARS_MAX = 200;
/** These commands have done their job if the server closes the connection. */
const CLOSING = /^(?:shutdown|debug|client|quit|acl)$/;
/** These have done it if they wait. */
const WAITING = /^(?:b[lrz]|xread|wait|debug|monitor|eval|fcall)/;

export class RefusalLog {
  private readonly refusals: Refusal[] = [];
  private pending: PendingCommand[] = [];
  private inputs = 0;

  noteInput(input: WorldInput, result: Result<null, RequestError>): void {
    const place = this.inputs++;
    if (!result.ok) this.refusals.push({ input: place, text: result.error.text });
    else if (input.type === 'console.interrupt' && input.how === undefined)
      this.pending = this.pending.filter(({ console }) => console !== input.console);
    else if (input.type === 'console.command') this.noteCommand(place, input.console, input.argv);
  }

  noteReply({ console, kind, text, hasFailed }: ConsoleReply): void {
    const isProgram = kind === 'output' || kind === 'ended';
    const command = this.pending.find(
      (one) => one.console === console && one.isProgram === isProgram,
    );
    if (command === undefined || kind === 'redirect') return;
    if (kind === 'output') return void (command.output = text);
    this.pending.splice(this.pending.indexOf(command), 1);
    const mayClose = CLOSING.test(command.name) || WAITING.test(command.name);
    if (hasFailed) this.refuse(command, isProgram ? errorLine(command.output) : text);
    else if (kind === 'error' || (kind === 'connection' && !mayClose)) this.refuse(command, text);
  }

  list(): readonly Refusal[] {
    const commands = this.pending.filter(({ isProgram }) => !isProgram);
    // A console sends one command at a time.
    const wasSent = (command: PendingCommand): boolean =>
      commands.find(({ console }) => console === command.console) === command;
    const unanswered = commands
      .filter((command) => !(WAITING.test(command.name) && wasSent(command)))
      .map(({ input }) => ({ input, text: 'the command got no reply' }));
    return [...this.refusals, ...unanswered].toSorted((a, b) => a.input - b.input);
  }

  private noteCommand(input: number, console: number, argv: readonly string[]): void {
    // A program that is running takes the line as the answer to its prompt.
    if (this.pending.some((one) => one.console === console && one.isProgram)) return;
    const name = argv[0]?.toLowerCase() ?? '';
    this.pending.push({ input, console, name, isProgram: isOperatorLine(argv), output: '' });
  }

  private refuse({ input }: PendingCommand, text: string): void {
    const line = text.replace(/^\(error\) /, '').trim();
    this.refusals.push({ input, text: shorten(line, TEXT_CHARS_MAX) });
  }
}

function errorLine(output: string): string {
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  return (
    lines.findLast((line) => /^(?:\[ERR\]|\*\*\*)/.test(line)) ?? lines.at(-1) ?? 'redis-cli failed'
  );
}
