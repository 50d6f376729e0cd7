/**
 * Parses the fault lists of experiments and lessons: `0 kill A`, `2..8 DISK B FULL`, `30 heal`. The
 * number is the time in seconds from the start of the list. For a range, each run samples a time
 * using its seed. `parseFault.ts` parses the rest of the line.
 */
import { SECOND_US } from '../../base/timeUnits.ts';
import type { RunSetup } from '../../protocol/RunSetup.ts';
import type { TimedInput, WorldInput } from '../../protocol/WorldInput.ts';
import { inLine, InputError, shortened, unwrapOrThrow } from '../InputError.ts';
import { NUMBER, parseDurationUs, TIME_UNIT } from '../quantities.ts';
import { FAULTS_MAX, LINE_CHARS_MAX } from '../questions/Question.ts';
import { foldWidth, normalizeTyped, splitUnquoted } from '../typedText.ts';
import { checkInput } from '../validation/checkInput.ts';
import { splitCommandLine } from './commandLine.ts';
import { NodeDirectory } from './NodeDirectory.ts';
import {
  isRecurringLine,
  readRecurring,
  withFirstNode,
  type RecurringFailures,
} from './randomFaults.ts';
import { DELAY, durationUs, parseFault, withoutComment, type FaultStep } from './parseFault.ts';

export interface FaultLine {
  /** The original text. A line with several steps produces one `FaultLine` per step. */
  readonly line: string;
  /** The inclusive time range in which the fault occurs. */
  readonly fromUs: number;
  readonly toUs: number;
  readonly inputs: readonly WorldInput[];
  /** Present in a line such as `fail machines every 6 h for 10 min`, which has no inputs of its own. */
  readonly recurring?: RecurringFailures;
  /** Present if each run picks the node of the inputs. The steps with one number get the same node. */
  readonly anyNode?: number;
}

interface Start extends Pick<FaultLine, 'fromUs' | 'toUs'> {
  /** The rest of the fault line, after its start time. */
  readonly text: string;
}

/** A fault list can span at most one day. */
const SECONDS_MAX = 86_400;
const BULLET = String.raw`^[\s\u200b\u200e\u2068]*(?:[-*•]\s+)?`;
const TIME = String.raw`(${NUMBER})(?:\s*(${TIME_UNIT}))?`;
const ABSOLUTE = new RegExp(
  String.raw`${BULLET}(?:at\s+|t\s*=\s*|t?\+|@)?${TIME}(?:\s*(?:\.{2,3}|[…~–—-]|to)\s*${TIME})?(?:\s*:(?!\d)\s*|,?\s+(?:[-–—]\s+)?|,(?!\d))(?=\S)`,
  'i',
);
const RELATIVE = new RegExp(`${BULLET}(?:then )?${DELAY}`, 'i');

/** Parses the fault list of one scenario in an experiment. @throws InputError */
export function readFaults(lines: readonly string[], setup: RunSetup): readonly FaultLine[] {
  if (lines.length > FAULTS_MAX || lines.some(({ length }) => length > LINE_CHARS_MAX)) {
    const text = `A list is limited to ${FAULTS_MAX} lines of ${LINE_CHARS_MAX} characters each.`;
    throw new InputError('longList', text, { lines: FAULTS_MAX, chars: LINE_CHARS_MAX });
  }
  return readLines(lines, new NodeDirectory(setup));
}

/** Parses a lesson's script, whose times are the same in every run. @throws InputError */
export function readScript(
  lines: readonly string[],
  directory: NodeDirectory,
): readonly TimedInput[] {
  const timed = readLines(lines, directory).flatMap(({ fromUs, toUs, inputs, ...step }) => {
    if (step.recurring || step.anyNode !== undefined) {
      const line = shortened(step.line);
      const text = `"${line}" depends on the seed, so only an experiment can use it.`;
      throw new InputError('randomInLesson', text, { line });
    }
    if (toUs === fromUs) return inputs.map((input) => ({ atUs: fromUs, input }));
    const from = fromUs / SECOND_US;
    const to = toUs / SECOND_US;
    const text = `A lesson needs an exact time, such as "${from}", not the range "${from}..${to}".`;
    throw new InputError('rangeInLesson', text);
  });
  return timed.toSorted((a, b) => a.atUs - b.atUs);
}

/**
 * Parses a line that has no start time. The resulting times are relative to when it is applied.
 * @throws InputError
 */
export function readAction(line: string, directory: NodeDirectory): readonly TimedInput[] {
  const steps = checkedSteps(line, directory).map(({ afterUs, inputs }) => ({
    line,
    fromUs: afterUs,
    toUs: afterUs,
    inputs,
  }));
  return withLatencyRestored(steps, directory).flatMap(({ fromUs, inputs }) =>
    inputs.map((input) => ({ atUs: fromUs, input })),
  );
}

function readLines(lines: readonly string[], directory: NodeDirectory): readonly FaultLine[] {
  let previous: readonly FaultLine[] = [];
  const read = lines
    .flatMap((line) => line.split(/[\r\n]+/))
    .flatMap(splitLine)
    .flatMap((line, place) => {
      previous = inLine(line, () => readLine(line, place, previous, directory));
      return previous;
    });
  checkWorkloadOrder(read);
  return withLatencyRestored(read, directory);
}

/** Each change of the workload builds on the line before it. @throws InputError */
function checkWorkloadOrder(lines: readonly FaultLine[]): void {
  const changes = lines.filter(({ inputs }) => inputs[0]?.type === 'workload.set');
  const early = changes.find(({ fromUs }, at) => fromUs < (changes[at - 1]?.toUs ?? 0));
  if (early === undefined) return;
  const line = shortened(early.line);
  const text = `"${line}" is out of order. List the changes to the clients in the order of their times.`;
  throw new InputError('workloadOrder', text, { line });
}

/**
 * Strips comments and splits a line such as `0 kill A; 3 restart A`. A Redis command is not split
 * at its semicolons.
 */
function splitLine(line: string): readonly string[] {
  const code = withoutComment(normalizeTyped(line));
  if (code === '') return [];
  if (code.includes('>')) return [line.trim()];
  const parts = splitUnquoted(code, /; ?(?=[\d+][^;]* \S)/g);
  return parts.every((part) => ABSOLUTE.test(part) && !RELATIVE.test(part)) ? parts : [code];
}

function readLine(
  line: string,
  place: number,
  previous: readonly FaultLine[],
  directory: NodeDirectory,
): readonly FaultLine[] {
  const timed = isRecurringLine(line) ? `0 ${line}` : line;
  const { fromUs, toUs, text } = relativeStart(timed, previous) ?? absoluteStart(timed);
  const recurring = readRecurring(text, directory);
  if (recurring !== null) return [{ line, fromUs, toUs: fromUs, inputs: [], recurring }];
  const ofFirstNode = withFirstNode(text, directory);
  const steps = checkedSteps(ofFirstNode ?? text, directory);
  if (ofFirstNode !== null && steps.some(({ inputs }) => inputs.some((one) => !('node' in one)))) {
    const message = `"any node" works with a fault of one node or machine, as in "0 kill any node".`;
    throw new InputError('badAnyNode', message);
  }
  const lastUs = toUs + Math.max(...steps.map(({ afterUs }) => afterUs));
  if (steps.length === 0 || lastUs > SECONDS_MAX * SECOND_US) throw noSecond(line);
  if (toUs > fromUs && steps.length > 1 && steps.some(({ isFixed }) => !isFixed)) {
    const message = `"${shortened(line)}" has several steps, so it needs an exact time, not a range.`;
    throw new InputError('rangeOfSteps', message, { line: shortened(line) });
  }
  return steps.map(({ afterUs, inputs, isFixed }) => ({
    line,
    fromUs: fromUs + afterUs,
    toUs: (isFixed ? fromUs : toUs) + afterUs,
    inputs,
    ...(ofFirstNode !== null && { anyNode: place }),
  }));
}

function absoluteStart(line: string): Start {
  const [all, from, fromUnit, to = from, toUnit] = ABSOLUTE.exec(foldWidth(line)) ?? [];
  // In a range such as `500..800 ms`, the unit applies to both numbers.
  const fromUs = parseDurationUs(`${from} ${fromUnit ?? toUnit ?? 's'}`, SECOND_US);
  const toUs = parseDurationUs(`${to} ${toUnit ?? fromUnit ?? 's'}`, SECOND_US);
  if (all === undefined || !(fromUs <= toUs)) throw noSecond(line);
  return { fromUs, toUs, text: line.slice(all.length) };
}

/**
 * Parses a start time that is relative to the previous line, as in `1 s later kill B`. The previous
 * line must have exactly one time.
 */
function relativeStart(line: string, previous: readonly FaultLine[]): Start | null {
  const [all, later, after] = RELATIVE.exec(foldWidth(line)) ?? [];
  if (all === undefined) return null;
  const times = new Set(previous.flatMap(({ fromUs, toUs }) => [fromUs, toUs]));
  if (times.size > 1) throw noSecond(line);
  const fromUs = (previous[0]?.fromUs ?? 0) + durationUs(later ?? after ?? '');
  return { fromUs, toUs: fromUs, text: line.slice(all.length) };
}

function noSecond(typed: string): InputError {
  const line = shortened(typed);
  const text = `"${line}" must begin with a time in seconds from 0 to ${SECONDS_MAX}, as in "0 kill A" or "2..8 kill A".`;
  return new InputError('noSecond', text, { line, max: SECONDS_MAX });
}

/**
 * Stored lessons and questions have SPOIL for CORRUPT. Their text is kept, because it is part of
 * a lesson's content ID.
 */
function withCurrentWords(text: string): string {
  const isCommand = splitCommandLine(text) !== null;
  return isCommand ? text : text.replaceAll(/\bspoil(?=\s+(?:aof|rdb)\b)/gi, 'CORRUPT');
}

function checkedSteps(text: string, directory: NodeDirectory): readonly FaultStep[] {
  let nodeCount = directory.nodes.length;
  return parseFault(withCurrentWords(text), directory).map((step) => ({
    ...step,
    inputs: step.inputs.map((input) => {
      const valid = checked(input, nodeCount);
      if (input.type === 'process.add') nodeCount++;
      return valid;
    }),
  }));
}

function checked(input: WorldInput, nodeCount: number): WorldInput {
  if (input.type === 'outside.slow' || (input.type === 'link.slow' && input.addedUs === 0)) {
    const text =
      'In a fault list, added latency must be above 0 and apply between nodes, as in "slow A to B by 20 ms". Use "heal" to remove it.';
    throw new InputError('badLatency', text);
  }
  return input.type === 'network.latency' ? input : unwrapOrThrow(checkInput(input, nodeCount));
}

/**
 * Makes a `heal` line also undo an earlier `LATENCY ms` line, matching the HEAL command of the
 * control port. The lines need not be in time order.
 */
function withLatencyRestored(
  lines: readonly FaultLine[],
  directory: NodeDirectory,
): readonly FaultLine[] {
  const restore = {
    type: 'network.latency',
    latencyUs: directory.setup.network.latencyUs,
  } as const;
  const expand = (input: WorldInput): readonly WorldInput[] => {
    const isDue = input.type === 'link.heal' && input.fault === 'all' && directory.isLatencyChanged;
    // Omit the `link.heal` input if no link has a fault, because the engine would reject it.
    const inputs = isDue ? [...(directory.hasLinkFault ? [input] : []), restore] : [input];
    for (const one of inputs) if (one.type !== 'process.add') directory.apply(one);
    return inputs;
  };
  const inOrder = lines.toSorted((a, b) => a.fromUs - b.fromUs);
  const expanded = new Map(inOrder.map((line) => [line, line.inputs.flatMap(expand)]));
  return lines.map((line) => ({ ...line, inputs: expanded.get(line) ?? [] }));
}
