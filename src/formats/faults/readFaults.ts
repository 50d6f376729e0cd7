/**
 * A list of timed faults: `0 kill A`, `2..8 DISK B FULL`, `30 heal`. The number is seconds after the list begins; between
 * two numbers each seed draws a moment. Behind it stands what lessons or the control port would say.
 */
import { checkInput } from '../validation/checkInput.ts';
import { readDeeds } from './readDeeds.ts';
import { hostIp } from '../setup/expandSetup.ts';
import type { RunSetup } from '../../protocol/RunSetup.ts';
import type { ProcessAddInput, WorldInput } from '../../protocol/WorldInput.ts';
import { stepsOf, wordsNear } from './everydayWords.ts';
import { PHRASES, readPhrase, withoutSiteOrder } from './faultPhrases.ts';
import { InputError, shortened, taken } from '../InputError.ts';
import { Places } from './Places.ts';
import { FAULTS_MAX, LINE_CHARS_MAX } from '../questions/Question.ts';

export interface FaultLine {
  /** It happens between these, both included. */
  readonly fromUs: number;
  readonly toUs: number;
  readonly inputs: readonly WorldInput[];
}

/** A list is no longer than a day. */
const SECONDS_MAX = 86_400;
const TIMED = /^\+?(\d+(?:\.\d+)?)(?: ?\.\. ?(\d+(?:\.\d+)?))?(?: ?s)?:?\s(.+)$/;
/** A new server listens by then. */
const STARTED_US = 500_000;
const FIRST_PORT = 7_000;

/** @throws Misread */
export function readFaults(lines: readonly string[], setup: RunSetup): readonly FaultLine[] {
  if (lines.length > FAULTS_MAX || lines.some(({ length }) => length > LINE_CHARS_MAX)) {
    const text = `A list has at most ${FAULTS_MAX} lines of ${LINE_CHARS_MAX} characters.`;
    throw new InputError('longList', text, { lines: FAULTS_MAX, chars: LINE_CHARS_MAX });
  }
  const places = new Places(setup);
  return lines.flatMap((written) => {
    const line = written.trim();
    if (line === '' || line.startsWith('#')) return [];
    const [, from, to = from, text = ''] = TIMED.exec(line.replace(/\s+/, ' ')) ?? [];
    const steps = stepsOf(text.trim());
    const lastS = Number(to) + Math.max(...steps.map(({ afterS }) => afterS));
    if (from === undefined || Number(to) < Number(from) || lastS > SECONDS_MAX) {
      const text = `"${shortened(line)}" must begin with its second, 0 to ${SECONDS_MAX}, as in "0 kill A" or "2..8 kill A".`;
      throw new InputError('noSecond', text, { line: shortened(line), max: SECONDS_MAX });
    }
    if (steps.length > 1 && Number(to) > Number(from)) {
      const text = `"${shortened(line)}" has several steps, so it needs one second, not a range.`;
      throw new InputError('rangeOfSteps', text, { line: shortened(line) });
    }
    return steps.flatMap(({ afterS, text: deed }) => {
      const usOf = (second: string | undefined): number =>
        Math.round((Number(second) + afterS) * 1e6);
      return readStep(deed, usOf(from), usOf(to), places);
    });
  });
}

function readStep(
  text: string,
  fromUs: number,
  toUs: number,
  places: Places,
): readonly FaultLine[] {
  const [, master] = /^add master (\S+)$/i.exec(text) ?? [];
  const inputs = readDeed(master === undefined ? text : `add server ${master}`, places);
  const joining = inputs.find((input) => input.type === 'process.add');
  if (joining === undefined) return [{ fromUs, toUs, inputs }];
  places.admit(joining);
  // Later lines count on it: it has no moment of its own in each run.
  const started = { fromUs, toUs: fromUs, inputs };
  return master === undefined ? [started] : [started, introduction(places, fromUs + STARTED_US)];
}

/** One line without its second. @throws Misread */
export function readDeed(text: string, places: Places): readonly WorldInput[] {
  const inputs = ownDeed(text, places) ?? faultsIn(text, places) ?? typedIn(text, places);
  return inputs.map((input) => taken(checkInput(input, places.nodes.length)));
}

function faultsIn(written: string, places: Places): readonly unknown[] | null {
  if (/^\S+> /.test(written)) return null;
  const text = withoutSiteOrder(written.replaceAll(/\s+/g, ' '));
  // The longest: `cut A from B and clients` names no node "clients".
  const [phrase] = PHRASES.filter(({ like }) => like.test(text)).toSorted(
    (a, b) => b.text.length - a.text.length,
  );
  return phrase === undefined ? null : readPhrase(phrase, text, places);
}

/** Commands at a console, as lessons type them. */
function typedIn(text: string, places: Places): readonly WorldInput[] {
  const [, who] = /^(\S+)> /.exec(text) ?? [];
  if (who !== undefined) places.group(who);
  const inputs = readDeeds(text, places.names);
  if (typeof inputs !== 'string') return inputs;
  const line = shortened(text);
  const near = wordsNear(text).join(' · ');
  const said = `"${line}" is not understood. You can write: ${near}`;
  throw new InputError('noFault', said, { line, near });
}

function ownDeed(text: string, places: Places): readonly WorldInput[] | null {
  const [, name] = /^add server (\S+)$/i.exec(text) ?? [];
  if (name !== undefined) return [emptyServer(name, places)];
  if (text.toLowerCase() !== 'rebalance') return null;
  return [program(2, `rebalance ${addressOf(places, 0)} --cluster-use-empty-masters`)];
}

/** On a machine of its own, at the next address and port. */
function emptyServer(name: string, { nodes }: Places): ProcessAddInput {
  if (nodes.some((node) => node.name === name))
    throw new InputError('nameTaken', `There is a node ${name} already.`, { name });
  let at = nodes.length;
  const isTaken = (place: number): boolean =>
    nodes.some(({ ip, port }) => ip === hostIp(place) || port === FIRST_PORT + place);
  while (isTaken(at)) at++;
  const shard = Math.max(...nodes.map((node) => node.shard)) + 1;
  const process = { kind: 'server', name, shard, port: FIRST_PORT + at } as const;
  return { type: 'process.add', process, on: { ip: hostIp(at) } };
}

function introduction(places: Places, atUs: number): FaultLine {
  const addresses = `${addressOf(places, places.nodes.length - 1)} ${addressOf(places, 0)}`;
  return { fromUs: atUs, toUs: atUs, inputs: [program(1, `add-node ${addresses}`)] };
}

function addressOf({ nodes }: Places, node: number): string {
  return `${nodes[node]?.ip}:${nodes[node]?.port}`;
}

/** In a console of its own: what is typed at another is no answer to it. */
function program(console: number, line: string): WorldInput {
  const argv = `redis-cli --cluster ${line}`.split(' ');
  return { type: 'console.command', console, node: 0, argv, follow: false };
}
