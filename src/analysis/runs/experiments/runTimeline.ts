/** The faults and outages of one run that has a duration. Times count from the start of that duration. */
import type { Period } from '../../../model/protocol/Measuring.ts';
import type { ManyRuns } from './ManyRuns.ts';

export interface RunTimeline {
  readonly durationUs: number;
  /** The time without power of each failed machine. Any other step of the fault list is a moment. */
  readonly faults: readonly Period[];
  readonly hasOnlyPowerCuts: boolean;
  readonly outages: readonly Period[];
  /** Whether the outages are those of reads, because the clients send no writes. */
  readonly isReadOnly: boolean;
}

/** @returns null if the run has not finished, or has no duration */
export function timelineOfRun(
  many: ManyRuns,
  { choice, inCase, seed }: Readonly<Record<'choice' | 'inCase' | 'seed', number>>,
): RunTimeline | null {
  const { window } = many.played(choice, inCase).find((one) => one.seed === seed)?.metrics ?? {};
  const { processes = [], workload } = many.choices[choice]?.setup ?? {};
  if (window === undefined) return null;
  const [startUs, endUs] = window.period;
  const cuts = new Map<number | undefined, [number, number]>();
  const faults: Period[] = [];
  let hasOnlyPowerCuts = true;
  for (const { atUs, input } of many.faultsOf(choice, inCase, seed)) {
    const host = 'node' in input ? processes[input.node]?.host : undefined;
    const cut = cuts.get(host);
    if (input.type === 'host.powerCut' && cut === undefined) {
      const period: [number, number] = [atUs, endUs - startUs];
      cuts.set(host, period);
      faults.push(period);
    } else if (input.type === 'host.powerOn' && cut !== undefined) {
      cut[1] = atUs;
      cuts.delete(host);
    } else {
      hasOnlyPowerCuts = false;
      faults.push([atUs, atUs]);
    }
  }
  return {
    durationUs: endUs - startUs,
    faults,
    hasOnlyPowerCuts,
    outages: window.outages.map(([fromUs, toUs]) => [fromUs - startUs, toUs - startUs]),
    isReadOnly: workload?.readPercent === 100 && workload.clients > 0,
  };
}
