/** A run that is computed beside the open one, in slices between its turns, only to see what comes of it. */
import { fail, ok } from '../base/Result.ts';
import { tooLargeToTry } from '../analysis/tooLargeToTry.ts';
import { checkHistory } from '../formats/validation/checkHistory.ts';
import type { HostContext, Reply } from './HostContext.ts';
import { EVENTS_PER_LOOK } from './Job.ts';
import { Run } from './Run.ts';

const SLICE_MS = 8;

export function tryRun(context: HostContext, payload: unknown, reply: Reply<'run.try'>): void {
  const { engine } = context;
  const checked = checkHistory(engine, payload, 'untilUs');
  if (!checked.ok) return reply(checked);
  const { setup, inputs, momentUs } = checked.value;
  // Whether a setup can start at all may be asked of any.
  const refusal = momentUs > 0 ? tooLargeToTry(setup.processes.length) : null;
  if (refusal !== null) return reply(fail(refusal));
  workOn(context, new Run(engine, setup, inputs), momentUs, reply);
}

function workOn(context: HostContext, run: Run, untilUs: number, reply: Reply<'run.try'>): void {
  const { port, engine } = context;
  const sliceEndMs = port.nowMs() + SLICE_MS;
  try {
    while (!run.cursor.advance(untilUs, EVENTS_PER_LOOK)) {
      if (port.nowMs() < sliceEndMs) continue;
      return port.schedule(0, () => workOn(context, run, untilUs, reply));
    }
    const { world } = run.cursor;
    reply(ok(engine.look.summarize(world, run.branch.trace.past())));
  } catch (thrown) {
    // The open run is none the worse for it.
    const claim = thrown instanceof Error ? thrown.message : String(thrown);
    reply(fail({ code: 'tryFailed', text: `This run cannot be computed: ${claim}.` }));
  }
}
