/** Checks the options of `forEachFault`, and converts them to the arguments of FAULT-BEGIN. */
import { unknownWordError } from '../../../model/base/nearestWord.ts';
import { DAY_MS } from '../../../model/base/timeUnits.ts';
import { maskKey } from '../standardFaults/maskKey.ts';
import { FAULT_NAMES } from '../standardFaults/standardFaults.table.ts';
import { checkOptions, isSet } from './checkOptions.ts';
import type { CommandKind, DistinctWrite, FaultOptions, FaultOutcome } from './slotscope.d.ts';

export function checkFaultOptions(options: FaultOptions): void {
  checkOptions(options, ['thorough', 'only', 'accept', 'at', 'holdMs', 'timeoutMs', 'replayDir']);
  const { only, accept, at, holdMs, timeoutMs, replayDir } = options;
  checkNames('only', only);
  checkNames('accept', accept);
  // Without a fault, the test would pass although nothing was tested.
  if (only?.length === 0) throw new TypeError('slotscope: only must name at least one fault');
  checkCount('holdMs', holdMs);
  checkCount('timeoutMs', timeoutMs);
  if (isSet(replayDir) && !(typeof replayDir === 'string' && replayDir !== ''))
    throw new TypeError('slotscope: replayDir must be the path of a folder');
  if (!isSet(at)) return;
  if (typeof at !== 'object')
    throw new TypeError(
      "slotscope: at must be an object, such as { command: 'INCR', key: 'visits' }",
    );
  checkOptions(at, ['command', 'key', 'nth']);
  if (isSet(at.key) && typeof at.key !== 'string')
    throw new TypeError("slotscope: at.key must be a string, such as 'order:#'");
  checkCount('at.nth', at.nth);
  if (isSet(at.command) && !(typeof at.command === 'string' && /^[\w-]+$/.test(at.command)))
    throw new TypeError("slotscope: at.command must be the name of a command, such as 'SET'");
}

function checkNames(option: string, names: unknown): void {
  if (!isSet(names)) return;
  if (!Array.isArray(names))
    throw new TypeError(`slotscope: ${option} must be a list of faults, such as ['crash']`);
  for (const name of names)
    if (!FAULT_NAMES.includes(name))
      throw new TypeError(`slotscope: ${unknownWordError('fault', String(name), FAULT_NAMES)}`);
}

function checkCount(option: string, value: number | undefined): void {
  if (isSet(value) && !(Number.isInteger(value) && value >= 1 && value <= DAY_MS))
    throw new TypeError(`slotscope: ${option} must be a whole number from 1 to ${DAY_MS}`);
}

type Words = readonly (string | number)[];

/** @param usual the outcome of the same work without a fault */
export function beginWords(
  { at, holdMs, thorough }: FaultOptions,
  usual: FaultOutcome | undefined,
): Words {
  const command = at?.command ?? chooseKind(at, usual);
  const key = isSet(at?.key) ? ['KEY', at.key] : [];
  const hold = isSet(holdMs) ? ['HOLD', holdMs] : [];
  const repair = thorough === true ? ['REPAIR', 'slow'] : [];
  return ['AT', command, ...key, 'NTH', at?.nth ?? 1, ...hold, ...repair];
}

/** The arguments of the control command that injects a fault at the first occurrence of this write. */
export function wordsForFaultAtWrite(
  options: FaultOptions,
  { command, key }: DistinctWrite,
): Words {
  return beginWords({ ...options, at: { command, key: key ?? undefined } }, undefined);
}

function chooseKind(at: FaultOptions['at'], usual: FaultOutcome | undefined): CommandKind {
  const { kind = null, writes = [] } = usual ?? {};
  const masked = isSet(at?.key) ? maskKey(at.key) : null;
  if (masked !== null)
    return writes.some(({ key }) => key === masked) ? 'any-write' : 'any-command';
  // A user who counts writes means all of them.
  return isSet(at?.nth) && kind === 'non-idempotent-write' ? 'any-write' : (kind ?? 'any-command');
}
