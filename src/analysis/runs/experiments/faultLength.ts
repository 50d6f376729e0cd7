/** The settings `fault-length` and `failure-interval`, which change the times in a case. */
import type { ExperimentSettings } from '../../../model/formats/settings/readExperimentSettings.ts';
import type { FaultLine } from '../../../model/formats/faults/readFaults.ts';
import { InputError } from '../../../model/formats/InputError.ts';
import { FAULT_ROWS } from '../../../model/protocol/faults/faults.table.ts';
import type { WorldInput } from '../../../model/protocol/WorldInput.ts';

const REPAIRS: ReadonlySet<string | undefined> = new Set(
  Object.values(FAULT_ROWS).map(({ undoneBy }) => undoneBy),
);

/** Whether a case ends with a repair, such as `heal` or `resume A`, some time after a fault. */
export function hasRepair(lines: readonly FaultLine[]): boolean {
  const { faults, repairs } = splitAtRepair(lines);
  return faults.length > 0 && repairs.every(({ inputs }) => inputs.some(isRepair));
}

/** In a case with random failures, both settings apply to those failures. @throws InputError */
export function withFaultTimes(
  lines: readonly FaultLine[],
  { faultLengthUs: forUs, failureIntervalUs: everyUs }: ExperimentSettings,
): readonly FaultLine[] {
  const times = { ...(forUs && { forUs }), ...(everyUs && { everyUs }) };
  if (lines.some(({ recurring }) => recurring))
    return lines.map((one) =>
      one.recurring ? { ...one, recurring: { ...one.recurring, ...times } } : one,
    );
  if (everyUs === undefined) return forUs ? withFaultLength(lines, forUs) : lines;
  const text =
    'failure-interval needs random failures in every case, as in "fail machines every 6 h for 10 min".';
  throw new InputError('needsRecurring', text);
}

/** Moves the final repair to `lengthUs` after the step before it. @throws InputError */
function withFaultLength(lines: readonly FaultLine[], lengthUs: number): readonly FaultLine[] {
  const { faults, repairs } = splitAtRepair(lines);
  if (!hasRepair(lines) || lines.some(({ fromUs, toUs }) => fromUs !== toUs)) {
    const text =
      'fault-length needs cases with exact times that end with a repair, as in "0 pause A; 3 resume A".';
    throw new InputError('needsRepair', text);
  }
  const atUs = Math.max(...faults.map(({ toUs }) => toUs)) + lengthUs;
  return lines.map((line) =>
    repairs.includes(line) ? { ...line, fromUs: atUs, toUs: atUs } : line,
  );
}

function splitAtRepair(lines: readonly FaultLine[]): Record<'faults' | 'repairs', FaultLine[]> {
  const lastUs = Math.max(...lines.map(({ fromUs }) => fromUs));
  return {
    faults: lines.filter(({ fromUs }) => fromUs < lastUs),
    repairs: lines.filter(({ fromUs }) => fromUs === lastUs),
  };
}

function isRepair(input: WorldInput): boolean {
  return REPAIRS.has(input.type) || (input.type === 'replication.delay' && input.delayUs === 0);
}
