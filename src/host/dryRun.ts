/**
 * Predicts the outcome of an operator's program if it were started now and nothing else were done: it runs in a copy of
 * the world, in slices between the turns of the run, which goes on and never hears of it.
 */
import { fail, ok } from '../base/Result.ts';
import { isOperatorLine } from '../protocol/isOperatorLine.ts';
import type { RequestError } from '../protocol/messages.ts';
import { tooLargeToTry } from '../analysis/tooLargeToTry.ts';
import { checkInput } from '../formats/validation/checkInput.ts';
import { Checker } from '../formats/validation/Checker.ts';
import type { HostContext, Reply } from './HostContext.ts';
import type { EngineWorld, HistorySink } from '../engine/Engine.ts';
import { EVENTS_PER_LOOK } from './Job.ts';
import type { Session } from './Session.ts';

const SLICE_MS = 8;
/** A program that takes longer is looked at as far as it has come. */
const FORESEEN_US = 60_000_000;
/** A console in which no page has a program of its own. */
const CONSOLE = 15;

const NO_PROGRAM: RequestError = {
  code: 'noProgram',
  text: 'Only a program of operators can be foreseen, such as redis-cli --cluster check.',
};

const REPLACED: RequestError = {
  code: 'replaced',
  text: 'Something else was to be foreseen since.',
};

/** Somebody who still chooses asks again and again: only the last question counts. */
const latest = new WeakMap<HostContext, Attempt>();

interface Attempt {
  readonly world: EngineWorld;
  readonly sink: HistorySink;
  readonly startUs: number;
  /** Slots that were open. */
  readonly slots: readonly number[];
}

export function dryRun(
  session: Session,
  context: HostContext,
  payload: unknown,
  reply: Reply<'operator.foresee'>,
): void {
  const { engine } = context;
  const { node, argv } = new Checker().record(payload, 'payload');
  const line = { type: 'console.command', console: CONSOLE, node, argv, follow: false };
  const input = checkInput(line, session.run.nodeCount);
  if (!input.ok) return reply(input);
  if (!isOperatorLine(argv as readonly string[])) return reply(fail(NO_PROGRAM));
  const refusal = tooLargeToTry(session.run.nodeCount);
  if (refusal !== null) return reply(fail(refusal));
  const sink: HistorySink = { events: [], isOn: true, replies: [] };
  const world = engine.copyWorld(session.run.cursor.world, sink);
  const slots = engine.look.summarize(world, []).openSlots.map(({ slot }) => slot);
  const given = engine.giveInput(world, input.value);
  if (!given.ok) return reply(given);
  const attempt = { world, sink, startUs: world.nowUs, slots };
  latest.set(context, attempt);
  workOn(context, attempt, reply);
}

function workOn(context: HostContext, attempt: Attempt, reply: Reply<'operator.foresee'>): void {
  if (latest.get(context) !== attempt) return reply(fail(REPLACED));
  const { port, engine } = context;
  const { world, sink, startUs } = attempt;
  const sliceEndMs = port.nowMs() + SLICE_MS;
  try {
    while (!isOver(sink) && world.nowUs < startUs + FORESEEN_US) {
      engine.runEvents(world, startUs + FORESEEN_US, EVENTS_PER_LOOK);
      sink.events = [];
      if (port.nowMs() >= sliceEndMs)
        return port.schedule(0, () => workOn(context, attempt, reply));
    }
    const text = sink.replies.map((one) => one.reply.text).join('');
    const fate = engine.look.operatorFate(world, CONSOLE, attempt.slots);
    reply(ok({ ...fate, text, isOver: isOver(sink), lastsUs: world.nowUs - startUs }));
  } catch (thrown) {
    // The open run is none the worse for it.
    const claim = thrown instanceof Error ? thrown.message : String(thrown);
    reply(fail({ code: 'tryFailed', text: `This cannot be foreseen: ${claim}.` }));
  }
}

function isOver({ replies }: HistorySink): boolean {
  return replies.some(({ reply }) => reply.console === CONSOLE && reply.kind === 'ended');
}
