/** Builds each command of an operation twice from the same words: as shell text, and as actions. */
import { SECOND_US } from '../../base/timeUnits.ts';
import { decodeUtf8 } from '../../base/utf8.ts';
import { isSentinel } from '../../protocol/deployment.ts';
import type { StepKind } from '../../protocol/Operation.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';
import { SAVE_CONFIG } from '../../protocol/runbookCommands.ts';
import { DEFAULT_NAME } from '../acl/AclUser.ts';
import type { World } from '../kernel/World.ts';
import type {
  Action,
  Expectation,
  Line,
  PlannedStep,
  ProgramAction,
} from '../operator/OperationState.ts';
import { CONNECTION_CLOSED } from '../operator/sendCommand.ts';
import { addressOf, endpointOf, isResponsive } from './nodes.ts';

/** A password is shown as the variable from which redis-cli also reads its own. */
export type Word = string | number | { readonly password: string };
export const PASSWORD = '"$REDISCLI_AUTH"';

export const POLL_SECONDS = 0.2;
/** Long enough for gossip at the default node timeout, and for several INFO periods of a Sentinel. */
const WAIT_US = 60 * SECOND_US;
/** The time allowed for copying a data set. */
export const SYNC_US = 300 * SECOND_US;

export function quote(word: Word): string {
  if (typeof word === 'object') return PASSWORD;
  const text = decodeUtf8(String(word));
  return /^[\w.:=/-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

function programText({ clients, processes }: World, node: NodeIndex): string {
  const { user = DEFAULT_NAME } =
    clients.logins[isSentinel(processes[node]) ? 'sentinels' : 'servers'] ?? {};
  return user === DEFAULT_NAME ? 'redis-cli' : `redis-cli --user ${quote(user)}`;
}

export function cliText(world: World, node: NodeIndex): string {
  const { ip, port } = endpointOf(world, node);
  return `${programText(world, node)} -h ${quote(ip)} -p ${port}`;
}

/** Writes a command for one node, or a loop over several. */
export function forEachText(
  world: World,
  nodes: readonly NodeIndex[],
  write: (cli: string) => string,
): string {
  const [first] = nodes;
  if (first === undefined) return '';
  if (nodes.length === 1) return write(cliText(world, first));
  const addresses = nodes.map((node) => quote(addressOf(world, node))).join(' ');
  return `for node in ${addresses}; do ${write(`${programText(world, first)} -u redis://$node`)}; done`;
}

function commandAction(world: World, node: NodeIndex, words: readonly Word[]): ProgramAction {
  const { ip, port } = endpointOf(world, node);
  const command = words.map((word) => (typeof word === 'object' ? word.password : String(word)));
  return { do: 'run', node, argv: ['redis-cli', '-h', ip, '-p', String(port), ...command] };
}

export function send(
  world: World,
  nodes: readonly NodeIndex[],
  words: readonly Word[],
  options: Pick<ProgramAction, 'tolerates'> = {},
): Line {
  return {
    text: forEachText(world, nodes, (cli) => `${cli} ${words.map(quote).join(' ')}`),
    actions: nodes.map((node) => ({ ...commandAction(world, node, words), ...options })),
  };
}

/**
 * Repeats a command on each node until its reply meets the expectation.
 *
 * @param pollsForUs 0 checks the reply only once
 */
export function waitFor(
  world: World,
  nodes: readonly NodeIndex[],
  words: readonly Word[],
  expects: Expectation,
  pollsForUs = WAIT_US,
): Line {
  const awaited = expects.count === 0 ? [] : nodes;
  const write = (cli: string): string => {
    const test = testText(`${cli} ${words.map(quote).join(' ')}`, words[0], expects);
    return pollsForUs === 0 ? test : untilText(test);
  };
  return {
    text: forEachText(world, awaited, write),
    actions: awaited.map((node) => ({ ...commandAction(world, node, words), expects, pollsForUs })),
  };
}

/** Checks a reply once. A script does not stop at an error, so its next line depends on this one. */
export function onlyIf(
  world: World,
  nodes: readonly NodeIndex[],
  words: readonly Word[],
  pattern: string,
): Line {
  const { text, actions } = waitFor(world, nodes, words, { pattern }, 0);
  return { text: text && `${text} &&`, actions };
}

export function untilText(test: string): string {
  return `until ${test}; do sleep ${POLL_SECONDS}; done`;
}

/** A Sentinel replies with names and values in turn, and each pair is matched as one line. */
function testText(
  command: string,
  name: Word | undefined,
  { replica, pattern, count = 1 }: Expectation,
): string {
  const all = name === 'SENTINEL' ? `${command} | paste -d ' ' - -` : command;
  const lines =
    replica === undefined
      ? all
      : `${all} | awk -v name=${quote(replica)} '$1 == "name" { own = $2 == name } own'`;
  return count === 1
    ? `${lines} | grep -q ${quote(pattern)}`
    : `[ "$(${lines} | grep -c ${quote(pattern)})" -ge ${count} ]`;
}

/** Evaluates what `testText` writes. */
export function meetsExpectation({ argv, expects }: ProgramAction, output: string): boolean {
  if (expects === undefined) return true;
  const all = argv.includes('SENTINEL') ? output.replaceAll(/(.*)\n(.*\n?)/g, '$1 $2') : output;
  const { replica } = expects;
  const lines =
    replica === undefined
      ? all
      : (all.split(/^name /m).find((one) => one.startsWith(`${replica}\n`)) ?? '');
  const pattern = new RegExp(expects.pattern);
  return lines.split('\n').filter((line) => pattern.test(line)).length >= (expects.count ?? 1);
}

/** Runs `redis-cli --cluster`, which first connects to `node`. */
export function clusterTool(world: World, node: NodeIndex, words: readonly string[]): Line {
  return {
    text: `${programText(world, node)} --cluster ${words.map(quote).join(' ')}`,
    actions: [{ do: 'run', node, argv: ['redis-cli', '--cluster', ...words] }],
  };
}

/** Waits until the nodes agree on the slots, which `redis-cli --cluster` requires before a change. */
export function waitForAgreement(world: World, node: NodeIndex): Line {
  const { text, actions } = clusterTool(world, node, ['check', addressOf(world, node)]);
  return {
    text: untilText(`${text} >/dev/null`),
    actions: actions.map((action) => ({ ...action, pollsForUs: WAIT_US })),
  };
}

export const INFO_REPLICATION = ['INFO', 'replication'];

export function waitForSync(world: World, replicas: readonly NodeIndex[]): Line {
  return waitFor(world, replicas, INFO_REPLICATION, { pattern: 'master_link_status:up' }, SYNC_US);
}

/** A node without a writable configuration file rejects this, and keeps the change until it restarts. */
export function saveConfig(world: World, nodes: readonly NodeIndex[]): Line {
  return send(world, nodes, SAVE_CONFIG, { tolerates: '^ERR' });
}

export function sleep(seconds: number): Line {
  return seconds > 0
    ? { text: `sleep ${seconds}`, actions: [{ do: 'sleep', seconds }] }
    : unshown();
}

export function comment(text: string, ...actions: readonly Action[]): Line {
  return { text: `# ${text}`, actions };
}

export function unshown(...actions: readonly Action[]): Line {
  return { text: '', actions };
}

export function startComment(world: World, node: NodeIndex): Line {
  const address = addressOf(world, node);
  return comment(
    isSentinel(world.processes[node])
      ? `Start a Sentinel at ${address}, with a writable configuration file.`
      : `Start an empty server at ${address}, configured like the others.`,
  );
}

export function step(kind: StepKind, node: NodeIndex, ...lines: readonly Line[]): PlannedStep {
  return { kind, node, lines };
}

export function shutdownStep(world: World, node: NodeIndex): PlannedStep {
  const retire = { do: 'retire', node } as const;
  if (world.processes[node]?.isRemoved) return step('shutdown', node);
  if (!isResponsive(world, node))
    return step(
      'shutdown',
      node,
      comment(
        `Stop the process at ${addressOf(world, node)} on its machine, and keep it stopped.`,
        retire,
      ),
    );
  const shutdown = send(world, [node], ['SHUTDOWN', 'NOSAVE'], { tolerates: CONNECTION_CLOSED });
  return step('shutdown', node, shutdown, unshown(retire));
}
