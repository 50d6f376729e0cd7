/** Repeats a run in a worker, and measures two such runs at the same time after their first fault. */
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { InputError } from '../../../model/formats/InputError.ts';
import type { RequestName, Requests } from '../../../model/protocol/messages.ts';
import type { Both, PairedRun } from '../../../model/protocol/RunPair.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import { mapBoth } from '../compare/both.ts';
import { isMemoryFilling } from '../compare/isMemoryFilling.ts';
import { firstActionUs, originsOf } from '../compare/pairFaults.ts';
import { tooLargeToCompare } from '../compare/tooLargeToCompare.ts';
import { detectionMsOf } from '../experiments/planRuns.ts';
import { measureHarm } from './measureHarm.ts';
import type { RepeatedRun } from './RepeatedRun.ts';

/** A worker that holds one open run. Both methods throw an `InputError` if it rejects a request. */
export interface RunHost {
  ask<K extends RequestName>(name: K, payload: Requests[K][0]): Promise<Requests[K][1]>;
  /** Moves the open run to this time, and returns its state. */
  show(atUs: number): Promise<RunSummary>;
}

/** A run that an experiment's stopping rule has ended. */
interface EndedRun extends Pick<RepeatedRun, 'sinceUs' | 'rejections'> {
  readonly endUs: number;
  readonly measure: (last: RunSummary) => RepeatedRun['harm'];
}

/** These limits keep the wait for full memory to about ten seconds of computation. */
const FILLING_S_MAX = 300;
const FILLING_REQUESTS_MAX = 600_000;
const FILLING_STEP_US = 10 * SECOND_US;

/** Simulates one run of a comparison. It caches the run's end, so that several comparisons can share it. */
export class Repeater {
  readonly run: PairedRun;
  readonly #host: RunHost;
  /** Cached by `originUs`, which can depend on the other run of a pair. */
  readonly #ended = new Map<number, Promise<EndedRun>>();
  #isOpen = false;

  /** @throws InputError if the run is too large */
  constructor(run: PairedRun, host: RunHost) {
    const error = tooLargeToCompare(run);
    if (error !== null) throw new InputError(error.code, error.text, error.params);
    this.run = run;
    this.#host = host;
  }

  /** Returns the time from `originUs`, usually the first fault, until the deployment is stable or the time limit ends the run. */
  async lengthUs(originUs: number): Promise<number> {
    return Math.max(0, (await this.#end(originUs)).endUs - originUs);
  }

  async repeat(originUs: number, lengthUs: number): Promise<RepeatedRun> {
    const { setup, inputs } = this.run;
    const { sinceUs, rejections, measure } = await this.#end(originUs);
    const atUs = originUs + lengthUs;
    const summary = this.#isOpen
      ? await this.#host.show(atUs)
      : (await this.#host.ask('run.open', { setup, inputs, atUs })).summary;
    this.#isOpen = true;
    return { setup, inputs, originUs, sinceUs, summary, rejections, harm: measure(summary) };
  }

  /** A program with workers or a final check is finished in a copy of the run, which changes only its verdict. */
  async finishApplication(run: RepeatedRun): Promise<RepeatedRun> {
    const { setup, inputs, summary } = run;
    const { application, nowUs } = summary;
    if (!application?.hasStart && !application?.hasFinalCheck) return run;
    const times = { fromUs: nowUs, untilUs: nowUs, settledUs: nowUs };
    const plan = { setup, inputs, ...times, awaitsRecords: false };
    const { final } = await this.#host.ask('run.trial', plan);
    return { ...run, summary: { ...summary, application: { ...application, ...final } } };
  }

  #end(originUs: number): Promise<EndedRun> {
    const ended = this.#ended.get(originUs) ?? endRun(this.run, this.#host, originUs);
    this.#ended.set(originUs, ended);
    return ended;
  }
}

async function endRun(run: PairedRun, host: RunHost, originUs: number): Promise<EndedRun> {
  const { setup } = run;
  const sinceUs = Math.min(originUs, firstActionUs(run) ?? originUs);
  const before = run.inputs.filter(({ atUs }) => atUs < sinceUs);
  const inputs = run.inputs.slice(before.length);
  const noticeUs = detectionMsOf(setup) * 1_000;
  const plan = { setup, before, faultUs: sinceUs, noticeUs, scripts: [inputs] };
  const [metrics] = await host.ask('run.measure', plan);
  const { endUs = originUs, refusals = [], isStable: hasSettled = false } = metrics ?? {};
  const first = await host.ask('run.try', { setup, inputs: before, untilUs: sinceUs });
  const observed = { first, hasSettled, workload: setup.workload, inputs, rejections: refusals };
  return {
    sinceUs,
    endUs,
    rejections: refusals.map((one) => ({ ...one, input: one.input + before.length })),
    measure(last) {
      const harm = measureHarm({ ...observed, last });
      // Blocked writes are an estimate, which only drifts once the outage is over.
      const isOver = metrics?.isFailing === false && metrics.outageUs === harm.outageUs;
      return isOver ? { ...harm, failedOrBlocked: metrics.failedOrBlocked } : harm;
    },
  };
}

/**
 * Measures both runs when the slower one has become stable or has filled its memory, but not before
 * `minLengthUs` after the first fault.
 *
 * @throws InputError
 */
export async function repeatPair(
  sides: Both<Repeater>,
  minLengthUs = 0,
): Promise<Both<RepeatedRun>> {
  const origins = originsOf(mapBoth(sides, ({ run }) => run));
  const repeatFor = (us: number): Promise<Both<RepeatedRun>> =>
    Promise.all(mapBoth(sides, (one, side) => one.repeat(origins[side], us)));
  const lengths = await Promise.all(mapBoth(sides, (one, side) => one.lengthUs(origins[side])));
  const lengthUs = Math.max(minLengthUs, ...lengths);
  const rate = Math.max(...sides.map(({ run }) => run.setup.workload.ratePerSecond));
  const limitUs = Math.min(FILLING_S_MAX, FILLING_REQUESTS_MAX / rate) * SECOND_US;
  let runs = await repeatFor(lengthUs);
  const isFilling = (): boolean => runs.some((run) => isMemoryFilling(run, run.summary));
  let goesOn = isFilling();
  for (let us = lengthUs + FILLING_STEP_US; goesOn && us <= limitUs; us += FILLING_STEP_US) {
    // One more step follows when the first master is full, so that the last second shows the effect.
    goesOn = isFilling();
    runs = await repeatFor(us);
  }
  return Promise.all(mapBoth(sides, (one, side) => one.finishApplication(runs[side])));
}
