/**
 * Moves a timeout that was set during a run into the run's setup. Compare and Many runs vary the
 * setup's timeout, and a `timeout.set` input would silently override each of their values.
 */
import { readSettings } from '../formats/settings/readSettings.ts';
import { hasSlots, isSentinel } from '../protocol/deployment.ts';
import type { PairedRun } from '../protocol/RunPair.ts';
import { isBreaking } from './headline/faultKindIn.ts';

/** Uses the timeout at the run's last fault or, if it has no fault, at its end. */
export function withTimeoutInSetup(run: PairedRun): PairedRun {
  const { setup } = run;
  const inputs = run.inputs.filter(({ input }) => input.type !== 'timeout.set');
  const untilUs = inputs.findLast(({ input }) => isBreaking(input))?.atUs ?? Infinity;
  const timeoutMs = run.inputs
    .flatMap(({ atUs, input }) =>
      input.type === 'timeout.set' && atUs <= untilUs ? input.timeoutMs : [],
    )
    .at(-1);
  const name = hasSlots(setup) ? 'cluster-node-timeout' : 'down-after-milliseconds';
  const isUsed = timeoutMs !== undefined && (hasSlots(setup) || setup.processes.some(isSentinel));
  return { setup: isUsed ? readSettings(setup, `${name} ${timeoutMs}`).setup : setup, inputs };
}
