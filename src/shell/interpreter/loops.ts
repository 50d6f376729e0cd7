/** Evaluates `for`, `while` and `until`. */
import type { CommandNode } from 'unbash';
import { calculate } from './calculate.ts';
import { Expander } from './expand.ts';
import { isEmpty } from './parameters.ts';
import type { Shell, ExitStatus, Streams } from './Shell.ts';

type Loop = Extract<CommandNode, { type: 'For' | 'ArithmeticFor' | 'While' }>;

const ITERATIONS_MAX = 2_048;
/** A loop that waits for an unknown event is taken to end after this many iterations. */
const WAITS_MAX = 2;

/** @param passes runs a `while` loop's condition */
export function runLoop(
  shell: Shell,
  loop: Loop,
  streams: Streams,
  passes: () => boolean,
): ExitStatus {
  const next =
    loop.type === 'For' ? nextWord(shell, loop, streams) : nextRound(shell, loop, streams, passes);
  let status: ExitStatus = 0;
  shell.loops++;
  for (let at = 0; !shell.isStopped && next(at); at++) {
    shell.machine.steps.spend(5);
    status = shell.machine.run(shell, loop.body, streams);
    const { jump } = shell;
    if ((jump === 'break' || jump === 'continue') && --shell.loopsToLeave <= 0) shell.jump = null;
    if (jump === 'break') break;
  }
  shell.loops--;
  return status;
}

/** Nothing runs after a command that never ends, unless it is in the background. */
export function neverEnd(shell: Shell, { isBackground }: Streams): ExitStatus {
  if (isBackground) return shell.leave('exit', 0);
  shell.report('endless', '');
  shell.machine.progress.isBlocked = true;
  return 1;
}

/** Returns a function that prepares an iteration, and says whether it takes place. */
function nextWord(
  shell: Shell,
  loop: Extract<Loop, { type: 'For' }>,
  streams: Streams,
): (iteration: number) => boolean {
  const words = new Expander(shell, streams);
  const all = loop.wordlist?.flatMap((word) => words.fields(word)) ?? shell.parameters.slice(1);
  const values = all.filter((one) => shell.listIn([one]) === undefined || !isEmpty(shell, one));
  return (at) => {
    if (at < values.length) shell.set(loop.name.value, values.slice(at, at + 1));
    return at < values.length;
  };
}

function nextRound(
  shell: Shell,
  loop: Exclude<Loop, { type: 'For' }>,
  streams: Streams,
  passes: () => boolean,
): (iteration: number) => boolean {
  const { progress, steps, files } = shell.machine;
  const words = new Expander(shell, streams);
  const { asked, fileTests } = progress;
  const isRetry = /\b(?:sleep|break)\b/.test(steps.text(shell.source.slice(loop.pos, loop.end)));
  let before = '';
  let isUndecided = false;
  const holds = (at: number): boolean => {
    if (loop.type === 'While') return passes() === (loop.kind === 'while');
    calculate(words, at === 0 ? loop.initialize : loop.update);
    const value = loop.test ? calculate(words, loop.test) : 1;
    return value === null ? !shell.ask(`the loop at ${loop.pos} ends`) : value !== 0;
  };
  return (at) => {
    const values = [...shell.variables.values(), shell.parameters].flat();
    const state = [
      ...values.map((one) => steps.text(one)),
      streams.input.text.length,
      files.writes,
    ].join('\0');
    const isStuck = at >= ITERATIONS_MAX || (at > WAITS_MAX && state === before);
    const hasAsked = progress.asked > asked;
    before = state;
    if (at >= WAITS_MAX && (isUndecided || (hasAsked && (isRetry || isStuck)))) return false;
    shell.offset = loop.pos;
    if (isStuck && progress.fileTests > fileTests) progress.asked++;
    else if (isStuck) neverEnd(shell, streams);
    if (isStuck) return false;
    const askedBefore = progress.asked;
    const result = holds(at);
    isUndecided ||= progress.asked > askedBefore;
    if (shell.jump === 'break' || shell.jump === 'continue')
      shell.report('unsupported', shell.jump);
    return result && !shell.isStopped;
  };
}
