/** The latest console replies of one branch, so that its commands can be listed at any earlier time. */
import { shorten } from '../base/shorten.ts';
import type { NumberedReply } from '../engine/Engine.ts';
import type { TypedCommand } from '../protocol/TypedData.ts';
import type { TimedInput } from '../protocol/WorldInput.ts';

const REPLIES_MAX = 200;
const COMMANDS_MAX = 20;
const REPLY_CHARS_MAX = 200;
/** Enough for the whole text of MISCONF. */
const ERROR_CHARS_MAX = 400;

interface Listed extends TypedCommand {
  readonly replies: TypedCommand['replies'][number][];
}

export class ConsoleLog {
  #replies: NumberedReply[] = [];
  /** The sequence number of the first reply that has not been noted. */
  #nextSeq = 0;

  /** @param count the number of replies that the simulation has produced so far */
  note(emitted: readonly NumberedReply[], count: number): void {
    if (count <= this.#nextSeq) return;
    for (const { seq, atUs, reply } of emitted.slice(this.#nextSeq - count)) {
      // A redis-cli job prints thousands of lines.
      if (seq < this.#nextSeq || reply.kind === 'output') continue;
      const charsMax = reply.kind === 'error' ? ERROR_CHARS_MAX : REPLY_CHARS_MAX;
      const text = shorten(reply.text.trimEnd(), charsMax);
      this.#replies.push({ seq, atUs, reply: { ...reply, text } });
    }
    this.#replies.splice(0, this.#replies.length - REPLIES_MAX);
    this.#nextSeq = count;
  }

  forkBefore(seq: number): ConsoleLog {
    const fork = new ConsoleLog();
    fork.#replies = this.#replies.filter((one) => one.seq < seq);
    fork.#nextSeq = seq;
    return fork;
  }

  /**
   * Lists the latest commands with their replies. A console answers its commands in order, so a reply
   * belongs to its oldest unanswered command, or else to its last one.
   *
   * @param inputs the inputs that have been applied
   * @param count the number of replies that the simulation has produced so far
   */
  commands(inputs: readonly TimedInput[], count: number): readonly TypedCommand[] {
    const replies = this.#replies.filter(({ seq }) => seq < count);
    const fromUs = this.#replies.length < REPLIES_MAX ? 0 : (this.#replies[0]?.atUs ?? 0);
    const listed: Listed[] = [];
    const [waiting, last] = [new Map<number, Listed[]>(), new Map<number, Listed>()];
    const answerBefore = (atUs: number): void => {
      for (let next = replies[0]; next !== undefined && next.atUs < atUs; next = replies[0]) {
        const { console, kind, text } = next.reply;
        const queue = waiting.get(console) ?? [];
        const command = (kind === 'redirect' ? queue[0] : queue.shift()) ?? last.get(console);
        const isError = kind === 'error' || kind === 'connection';
        if (kind !== 'ended') command?.replies.push({ text, isError });
        replies.shift();
      }
    };
    for (const { atUs, input } of inputs.filter((one) => one.atUs >= fromUs)) {
      answerBefore(atUs);
      if (input.type === 'console.interrupt') waiting.delete(input.console);
      if (input.type !== 'console.command') continue;
      const command: Listed = { node: input.node, argv: input.argv, replies: [] };
      listed.push(command);
      last.set(input.console, command);
      waiting.set(input.console, [...(waiting.get(input.console) ?? []), command]);
    }
    answerBefore(Infinity);
    return listed.slice(-COMMANDS_MAX);
  }
}
