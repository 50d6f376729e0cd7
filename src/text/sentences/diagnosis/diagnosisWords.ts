/** Describes a diagnosis: what is wrong, why, and the result of each remedy. */
import { dangersOf } from '../dangers/dangersOf.ts';
import { formatClock, formatDuration } from '../../../model/base/formatTime.ts';
import { formatList, type T } from '../../i18n/translate.ts';
import type {
  Cause,
  Diagnosis,
  CauseFactor,
  Symptom,
  Remedy,
  RemedyResult,
} from '../../../model/protocol/Diagnosis.ts';
import {
  FAULT_ROWS,
  type FaultInput,
  type FaultType,
} from '../../../model/protocol/faults/faults.table.ts';
import { SERVER_LABELS } from '../../../model/protocol/servers/serverNames.ts';
import type { NodeIndex, WorldInput } from '../../../model/protocol/WorldInput.ts';
import { SLOT_COUNT } from '../../../model/base/slotCount.ts';
import { quoteArgument, splitWords } from '../../../model/base/splitWords.ts';
import { redact, REDACTED } from '../../../model/formats/redact.ts';
import { describeSettingFactor, shownValue } from './settingWords.ts';
import { describeTyped } from './describeTyped.ts';
import { formatNames } from '../headline/formatNames.ts';
import { respaced } from '../respaced.ts';
import { describeCause } from './describeCause.ts';
import type { Operation } from '../../../model/protocol/Operation.ts';
import { nameSide } from '../headline/nameSide.ts';

type NameOf = (node: NodeIndex) => string;

/** Maximum number of nodes that a sentence lists by name. More nodes are reported as a count. */
const NAMES_MAX = 4;

export function describeNodes(nodes: readonly NodeIndex[], nameOf: NameOf, t: T): string {
  if (nodes.length > NAMES_MAX) return t('diagnosis.nodes', { count: nodes.length });
  return formatList(t, nodes.map(nameOf));
}

function describeSymptom({ kind, amount, node }: Symptom, nameOf: NameOf, t: T): string {
  if (kind === 'unserved')
    return t(amount < SLOT_COUNT ? 'diagnosis.unservedSome' : 'diagnosis.unservedAll');
  const about = { count: amount, slot: String(amount), node: nameOf(node) };
  return t(`diagnosis.${kind}`, about);
}

/** States the symptom and its root cause. */
export function describeDiagnosis({ symptom, cause }: Diagnosis, nameOf: NameOf, t: T): string {
  if (symptom === null) return '';
  const symptomText = describeSymptom(symptom, nameOf, t);
  if (cause === null) return t('diagnosis.unexplained', { symptom: symptomText });
  return respaced(
    t('diagnosis.because', { symptom: symptomText, cause: describeFactors(cause, nameOf, t) }),
  );
}

function describeFactors({ named }: Cause, nameOf: NameOf, t: T): string {
  return joinClauses(
    withFaultsMerged(named).map((element) => describeFactor(element, nameOf, t)),
    t,
  );
}

function joinClauses(causes: readonly string[], t: T): string {
  const last = causes.at(-1) ?? '';
  const others = causes.slice(0, -1).join(t('diagnosis.comma'));
  return others === '' ? last : t('diagnosis.and', { first: others, second: last });
}

/** The faults that stop a node. Their text is in the past tense, and may name several nodes. */
const STOPPED = {
  'node.kill': 'killed',
  'node.shutdown': 'shutDown',
  'node.pause': 'paused',
  'host.powerCut': 'lostPower',
} as const;

function stopOf(factor: CauseFactor): (typeof STOPPED)[keyof typeof STOPPED] | undefined {
  const type = factor.kind === 'action' ? factor.inputs[0]?.type : undefined;
  return STOPPED[type as keyof typeof STOPPED];
}

/** Merges the factors in which the same fault stopped different nodes. */
function withFaultsMerged(factors: readonly CauseFactor[]): readonly CauseFactor[] {
  return factors.flatMap((factor) => {
    if (factor.kind !== 'action' || stopOf(factor) === undefined) return factor;
    const alike = factors.filter((other) => stopOf(other) === stopOf(factor));
    const inputs = alike.flatMap((other) => (other.kind === 'action' ? other.inputs : []));
    return alike[0] === factor ? { ...factor, inputs } : [];
  });
}

export function describeFactor(element: CauseFactor, nameOf: NameOf, t: T): string {
  switch (element.kind) {
    case 'action':
      return describeActions(element, nameOf, t);
    case 'terminal':
    case 'edited':
      return describeTyped(element, t);
    case 'withoutFiles':
    case 'atNewAddress':
      return t(`diagnosis.${element.kind}`, { nodes: formatNames(element.nodes, nameOf, t) });
    case 'withDirectives':
      return t('diagnosis.withDirectives', {
        node: nameOf(element.node),
        directives: redact(element.directives),
      });
    case 'version':
      return t(element.nodes.length === 0 ? 'diagnosis.versionOfRollout' : 'diagnosis.version', {
        nodes: formatNames(element.nodes, nameOf, t),
        server: SERVER_LABELS[element.server],
      });
    case 'supervision':
      return t(`diagnosis.supervision_${element.what}`);
    case 'clientBuffers':
    case 'oldKeys':
    case 'notJoined':
    case 'slowChild':
      return t(`diagnosis.${element.kind}`, { node: nameOf(element.node) });
    case 'endlessScript':
      return t('diagnosis.endlessScript', { node: nameOf(element.node), command: element.command });
    case 'fixedAddress':
      return t('diagnosis.fixedAddress');
    case 'program':
      return describeCause(t, element.id, {
        node: nameOf(element.node),
        master: '',
        error: element.error,
      });
    case 'lacking':
      return t(LACKING[element.what]);
    case 'setting':
    case 'unset':
    case 'unlike':
    case 'shortTimeout':
    case 'shortDownAfter':
      return describeSettingFactor(element, t);
  }
}

/** Returns a command as it is typed in redis-cli, without its passwords and secret command names. */
function shownCommand(argv: readonly string[]): string {
  const isSecret = (word: string, at: number): boolean =>
    word !== '' &&
    at > 1 &&
    (/^(?:requirepass|(?:master|primary)auth|auth-pass)$/i.test(argv[at - 1] ?? '') ||
      /^rename-command$/i.test(argv[at - 2] ?? ''));
  const words = argv.map((word, at) => (isSecret(word, at) ? REDACTED : quoteArgument(word)));
  return /^(?:config|sentinel) set /i.test(words.join(' '))
    ? words.join(' ')
    : redact(words.join(' '));
}

const LACKING = {
  replica: 'diagnosis.lackingReplica',
  master: 'diagnosis.lackingMaster',
  sentinel: 'diagnosis.lackingSentinel',
} as const;

type ActionFactor = Extract<CauseFactor, { readonly kind: 'action' }>;

/** A sentence names at most this many of a factor's different commands or faults. */
const VARIANTS_MAX = 3;

/** A factor's inputs are only similar, so each clause names the nodes that got exactly its input. */
function describeActions(factor: ActionFactor, nameOf: NameOf, t: T): string {
  const variants = Map.groupBy(factor.inputs, variantOf);
  const clauses = [...variants.values()]
    .slice(0, VARIANTS_MAX)
    .map((inputs) => describeAction({ ...factor, inputs }, nameOf, t));
  const count = variants.size - VARIANTS_MAX;
  const others = count > 0 ? [t('diagnosis.similarActions', { count })] : [];
  return joinClauses([...new Set(clauses), ...others], t);
}

/** Returns a key that is equal for the inputs that one clause can describe. */
function variantOf(input: WorldInput): string {
  if (input.type === 'console.command') return input.argv.join(' ');
  const hasOptions = input.type in FAULT_ROWS && !(input.type in STOPPED);
  return hasOptions ? JSON.stringify({ ...input, node: undefined }) : input.type;
}

function describeAction(factor: ActionFactor, nameOf: NameOf, t: T): string {
  const { atUs, inputs } = factor;
  const [first] = inputs;
  if (first === undefined) return '';
  const nodes = [...new Set(inputs.flatMap((input) => ('node' in input ? [input.node] : [])))];
  const names = formatNames(
    nodes.toSorted((a, b) => a - b),
    nameOf,
    t,
  );
  const stop = stopOf(factor);
  if (stop !== undefined) return t(`diagnosis.${stop}`, { nodes: names, count: nodes.length });
  if (first.type === 'link.cut') return t('diagnosis.partitioned', factsOf(first, nameOf, t));
  if (first.type === 'console.command')
    return t('diagnosis.command', { line: shownCommand(first.argv), nodes: names });
  if (first.type === 'network.latency')
    return t('diagnosis.latency', { amount: formatDuration(first.latencyUs) });
  if (first.type === 'operation.start') {
    const subjects = inputs.flatMap((one) =>
      one.type === first.type ? subjectsOf(one.operation) : [],
    );
    return t(`diagnosis.operation_${first.operation.kind}`, {
      nodes: formatNames([...new Set(subjects)], nameOf, t),
    });
  }
  const last = inputs.at(-1);
  if (last?.type === 'setting.set')
    return t('diagnosis.settingSet', { name: last.name, value: quoteArgument(last.value) });
  if (last?.type === 'timeout.set')
    return t('diagnosis.timeoutSet', { amount: formatDuration(last.timeoutMs * 1_000) });
  if (last?.type === 'replication.delay')
    return t('diagnosis.replicationDelay', { amount: formatDuration(last.delayUs) });
  if (first.type === 'rollout.start' && first.server !== undefined)
    return t('diagnosis.upgrade', { server: SERVER_LABELS[first.server] });
  return (
    describeFault(first, names, nameOf, t) ??
    t('diagnosis.otherAction', { time: formatClock(atUs) })
  );
}

function subjectsOf(operation: Operation): readonly NodeIndex[] {
  if (operation.kind === 'remove') return operation.nodes;
  if (operation.kind === 'rebalance') return [];
  return [operation.kind === 'moveSlots' ? operation.master : operation.node];
}

/** Describes a fault on the named nodes in the present tense. Returns null for any other input. */
export function describeFault(
  input: WorldInput,
  names: string,
  nameOf: NameOf,
  t: T,
): string | null {
  const row = FAULT_ROWS[input.type as FaultType];
  if (row === undefined) return null;
  const faultName = row.trace.slice('fault.'.length) as 'kill';
  return t(`fault.event_${faultName}`, { ...factsOf(input, nameOf, t), node: names }).trimEnd();
}

/** Returns the names and numbers to interpolate into a fault's text. */
function factsOf(input: WorldInput, nameOf: NameOf, t: T): Readonly<Record<string, string>> {
  const facts: Record<string, string> = {
    files: '',
    address: '',
    directives: '',
    server: '',
    config: '',
  };
  for (const [name, value] of Object.entries(input)) {
    if (Array.isArray(value)) facts[name] = formatNames(value as readonly NodeIndex[], nameOf, t);
    else if (name === 'instance') facts[name] = String(Number(value) + 1);
    else if (['message', 'name', 'ms'].includes(name)) facts[name] = String(value);
    else if (name.endsWith('Us')) facts['amount'] = formatDuration(Number(value));
  }
  if (input.type !== 'link.cut') return facts;
  const from = nameSide(facts['from'] ?? '', input.fromInstances, t);
  return { ...facts, from, to: nameSide(facts['to'] ?? '', input.toInstances, t) };
}

export function describeRemedy(remedy: Remedy, nameOf: NameOf, t: T): string {
  return respaced(nameRemedy(remedy, nameOf, t));
}

function nameRemedy(remedy: Remedy, nameOf: NameOf, t: T): string {
  switch (remedy.kind) {
    case 'restart':
    case 'reattach':
    case 'closeSlots':
      return t(`diagnosis.${remedy.kind}`, { nodes: formatNames(remedy.nodes, nameOf, t) });
    case 'finishMigration':
      return t(remedy.isReplacing ? 'diagnosis.finishReplacing' : 'diagnosis.finishMigration');
    case 'restartAs':
      return t('diagnosis.restartAs', {
        nodes: formatNames(remedy.nodes, nameOf, t),
        server: SERVER_LABELS[remedy.server],
        data: remedy.deletesData ? t('diagnosis.withoutData') : '',
        config: remedy.repairsConfig ? t('diagnosis.withRepair') : '',
      });
    case 'alike':
      return t('diagnosis.alike', { names: remedy.names });
    case 'alignPasswords':
      return t(remedy.nodes.length > 0 ? 'diagnosis.alignPasswords' : 'diagnosis.setAuthPass', {
        nodes: formatNames(remedy.nodes, nameOf, t),
        master: nameOf(remedy.master),
      });
    case 'renameCommands':
      return t('diagnosis.renameCommands', { commands: remedy.commands });
    case 'promote':
    case 'unite':
      return t(`diagnosis.${remedy.kind}`, { node: nameOf(remedy.node) });
    case 'undo':
      return describeUndo(remedy.input, nameOf, t);
    case 'set':
      if (remedy.value === '') return t('diagnosis.remove', { name: remedy.name });
      return t('diagnosis.set', {
        name: remedy.name,
        value: shownValue(remedy.name, remedy.value),
      });
    case 'command':
    case 'revert':
      return t(remedy.kind === 'revert' ? 'diagnosis.revert' : 'diagnosis.run', {
        line: shownCommand(splitWords(remedy.line) ?? []),
        nodes: formatNames(remedy.nodes, nameOf, t),
      });
    case 'sequence':
      return t('diagnosis.sequence', {
        first: describeRemedy(remedy.first, nameOf, t),
        second: describeRemedy(remedy.second, nameOf, t).replace(/^./, (one) => one.toLowerCase()),
      });
    default:
      return t(`diagnosis.${remedy.kind}`);
  }
}

/**
 * Lists what an operator does to apply a remedy, in order: one line for each command with its node,
 * for each repair, and for the wait before a second step. Passwords are hidden.
 */
export function describeCommands(
  trial: Pick<RemedyResult, 'remedy' | 'inputs' | 'secondStep'>,
  nameOf: NameOf,
  t: T,
): readonly string[] {
  const remedy = trial.remedy.kind === 'sequence' ? trial.remedy.first : trial.remedy;
  // The test leaves the old master down. Without this step, it would return as a second master.
  const last =
    remedy.kind === 'promote'
      ? [t('diagnosis.demoteOldMaster', { node: nameOf(remedy.node) })]
      : [];
  const note = dangersOf(trial.remedy).includes('finishMigration')
    ? [t('diagnosis.simulatorCommand')]
    : [];
  return [...describeSteps(trial, nameOf, t), ...note, ...last];
}

function describeSteps(
  { inputs, secondStep }: Pick<RemedyResult, 'inputs' | 'secondStep'>,
  nameOf: NameOf,
  t: T,
): readonly string[] {
  const lines = inputs.map((input) => describeInput(input, nameOf, t));
  if (secondStep === undefined) return lines;
  const wait = t('diagnosis.waitFor', { seconds: secondStep.afterUs / 1_000_000 });
  return [...lines, wait, ...describeSteps(secondStep, nameOf, t)];
}

function describeInput(input: WorldInput, nameOf: NameOf, t: T): string {
  switch (input.type) {
    case 'console.command':
      return t('diagnosis.commandOn', { node: nameOf(input.node), line: shownCommand(input.argv) });
    case 'setting.set':
      return t('diagnosis.setOnAll', { name: input.name, value: quoteArgument(input.value) });
    case 'link.heal':
      return t('diagnosis.healLinks');
    case 'workload.set':
      return t('diagnosis.askForAddress');
    case 'node.restart':
      return describeRemedy(remedyOfRestart(input), nameOf, t);
    default:
      return describeUndo(input, nameOf, t);
  }
}

function remedyOfRestart({ node, server, files, config }: FaultInput<'node.restart'>): Remedy {
  if (server === undefined) return { kind: 'restart', nodes: [node] };
  const options = { deletesData: files === 'dataLost', repairsConfig: config === 'repaired' };
  return { kind: 'restartAs', nodes: [node], server, ...options };
}

const UNDOING = {
  'replication.delay': 'diagnosis.removeDelay',
  'node.resume': 'headline.offerResume',
  'host.powerOn': 'headline.offerPowerOn',
  'replica.restore': 'diagnosis.restoreReplica',
  'disk.free': 'diagnosis.restoreDisk',
  'clock.right': 'diagnosis.restoreClock',
  'name.back': 'diagnosis.restoreName',
} as const;

function describeUndo(input: WorldInput, nameOf: NameOf, t: T): string {
  const key = UNDOING[input.type as keyof typeof UNDOING] ?? 'diagnosis.undo';
  return t(key, { name: 'node' in input ? nameOf(input.node) : '' });
}

/** Describes the progress of the what-if simulations. */
export function describeProgress(done: number, toTry: number, t: T): string {
  if (toTry === 0) return t('diagnosis.looking');
  return done < toTry
    ? t('diagnosis.trying', { done: done + 1, of: toTry })
    : t('diagnosis.tryingPairs');
}
