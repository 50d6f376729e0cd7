/** Turns an answer's advice into questions to answer, or into steps to take in order. */
import { splitWords } from '../../src/model/base/splitWords.ts';
import type { NodeInfo } from '../../src/node/bridge/library/slotscope.d.ts';
import { nodesIn, type Answer } from './Answer.ts';
import { NAMES, type AnswerClaim } from './AnswerClaim.ts';
import { readLog, runCommand } from './terminalOutput.ts';
import type { Incident } from './Incident.ts';
import * as operator from './operatorSteps.ts';
import {
  command,
  onMaster,
  onNodes,
  setOnAll,
  type OperatorAction,
  type Question,
  type Step,
} from './operatorSteps.ts';
import type { SceneAddress } from './Scene.ts';

export interface Advice {
  readonly questions: readonly Question[];
  readonly steps: readonly Step[];
}

interface Reader {
  readonly answer: Answer;
  readonly incident: Incident;
  /** The node whose output the operator has pasted. */
  readonly witness: NodeInfo;
}

type Params = AnswerClaim['params'];
type Rule = (params: Params, reader: Reader) => readonly OperatorAction[];

function send(target: SceneAddress, line: string, { incident }: Reader): OperatorAction {
  return command(target, line, incident.now.find(({ port }) => port === target.port)?.role);
}

/** Reads the calls of redis-cli in some parameters. The operator replaces a placeholder by the witness. */
function run(...names: readonly string[]): Rule {
  return (params, reader) => {
    const { witness, incident } = reader;
    return names
      .flatMap((name) => String(params[name] ?? '').split(/ and |; /))
      .flatMap((call) => {
        const [, host = '', port, line = ''] =
          /^redis-cli -h (\S+) -p (\S+) (.+)$/.exec(call) ?? [];
        const sentinel = incident.now.find(
          ({ role, state }) => role === 'sentinel' && state === 'up',
        );
        const own = line.startsWith('SENTINEL') && witness.role !== 'sentinel' ? sentinel : witness;
        const target = {
          port: Number(port) || (own ?? witness).port,
          ...(host !== 'HOST' && { host }),
        };
        return port === undefined ? [] : send(target, line, reader);
      });
  };
}

const all =
  (...parts: readonly (Rule | OperatorAction)[]): Rule =>
  (params, reader) =>
    parts.flatMap((part) => (typeof part === 'function' ? part(params, reader) : part));

const on =
  (name: string, act: Parameters<typeof onNodes>[1]): Rule =>
  (params, { answer, incident }) =>
    onNodes(nodesIn(params[name], answer, incident), act);

/** The node that a parameter names, or else the witness. */
function portIn(name: string, params: Params, { answer, incident, witness }: Reader): number {
  return (
    nodesIn(name === 'port' ? `:${params[name]}` : params[name], answer, incident)[0] ?? witness
  ).port;
}

const ask =
  (line: string, name = ''): Rule =>
  (params, reader) => [send({ port: portIn(name, params, reader) }, line, reader)];

const logOf =
  (name = ''): Rule =>
  (params, reader) => [{ question: (scene) => readLog(scene, portIn(name, params, reader)) }];

const MASTER_LOG = onMaster(readLog);
const MASTER_INFO = onMaster((scene, port) => runCommand(scene, { port }, ['INFO']));
const PINGS: OperatorAction = { question: operator.pingFailing };
const FREE_AND_SAVE = all(
  operator.FREE_DISKS,
  operator.onServers((scene, { port }) => scene.ask(port, 'BGSAVE')),
);
const CORRECT_MASTERAUTH = all(setOnAll('masterauth', ''));
const RAISE_MAXMEMORY = all(setOnAll('maxmemory', 0));
const START = on('nodes', operator.start);

/** The operator knows the right value of each directive that the advice names. */
const correct = (...names: readonly string[]): Rule =>
  on('nodes', async (scene, { port }) => {
    for (const name of names) await scene.restore(port, name);
  });

/** The advice for a stopped master depends on its configuration, which the operator knows. */
const startStopped: Rule = (params, reader) => {
  const { promotion = 'alone', masters, successor } = params;
  if (promotion === 'undecided' || promotion === 'otherMaster') return [];
  if (promotion === 'unknownCluster') return run('promote')(params, reader);
  if (promotion === 'alone' || promotion === 'unknownRole' || reader.incident.scene.setup.hasAof)
    return START(params, reader);
  if (promotion === 'choose' || promotion === 'emptyCandidate') return [];
  if (promotion !== 'plain') return all(run('promote'), START)(params, reader);
  const port = Number(String(successor).split(' ')[1]) || reader.witness.port;
  const follow = nodesIn(masters, reader.answer, reader.incident).map((old): OperatorAction => ({
    step: ({ world }, portOf) =>
      world.restart(portOf(old.port), { config: { replicaof: `127.0.0.1 ${portOf(port)}` } }),
  }));
  return [...run('promote')(params, reader), ...follow];
};

/** The key is the finding's `fix` or else its code, with its variant. The loop takes no step for other advice. */
const RULES: Readonly<Record<string, Rule>> = {
  nodeAsk: run('asks'),
  nodeAskWithLog: all(run('asks'), logOf(), MASTER_LOG),
  surveyServer: (params, reader) => {
    const list = reader.incident.scene.setup.mode === 'cluster' ? ['list'] : [];
    return all(run('info', ...list), MASTER_INFO, PINGS, logOf(), MASTER_LOG)(params, reader);
  },
  surveyCluster: all(run('list'), PINGS, logOf()),
  surveySentinel: all(run('master', 'replicas', 'sentinels'), PINGS, MASTER_INFO),
  askLog: logOf(),
  abortNoGoodReplica: run('list'),
  nodePasswordOrNetwork: run('login'),
  nodeNeverReached: run('masterInfo'),
  nodeUnlisted: ask('INFO replication', 'address'),
  nodeConflict: run('masterInfo'),
  nodeStopped: startStopped,
  nodeSilent: on('nodes', operator.resume),
  nodeUnreachable: on('nodes', operator.powerOn),
  nodeRunning: all(operator.HEAL),
  nodeRunningSentinel: all(operator.HEAL),
  nodePassword: correct('requirepass'),
  replicaPassword_refused: on('name', (scene, { port }) => scene.restore(port, 'requirepass')),
  nodeWrongAddress: correct('replica-announce-port'),
  nodeOwnAddress: correct('cluster-announce-ip'),
  testedRestart: START,
  unknownNodeLine: ask('CLUSTER NODES'),
  infoNoSlots_alone: all({ step: operator.createCluster }),
  notJoined: all(operator.HEAL, { step: operator.meetAll }),
  infoOpenSlot: all({ step: operator.finishMigrations }),
  infoOpenSlot_oldKeys: on('to', operator.dropOldKeys),
  infoOpenSlot_importing: logOf('to'),
  infoOpenSlot_unconfirmed: all(run('list'), logOf('to')),
  infoReplicaDown: logOf('address'),
  infoReplicaNever: logOf('address'),
  replyLinkDown: logOf('address'),
  infoLinkDown: logOf(),
  infoRejectedCommands: all(logOf('address'), ask('CONFIG GET databases', 'address')),
  infoRepeatedSync: ask('INFO stats', 'master'),
  infoRepeatedSync_load: (params) => [setOnAll('repl-timeout', Number(params['enoughS']))],
  infoSnapshotWait_cancel: (params, reader) =>
    run('call')({ call: `${params['cli']} BGSAVE CANCEL` }, reader),
  replyListedTwice: run('resets'),
  logSyncWaiting: ask('INFO persistence'),
  logNodeFailed: ask('CLUSTER NODES'),
  logReplicationTimeout: ask('INFO', 'port'),
  logReplicaLost: all(ask('INFO replication', 'port'), logOf('port')),
  logMasterLost: all(ask('INFO replication'), MASTER_LOG),
  logSyncUnfinished: all(ask('INFO'), MASTER_LOG),
  logLostAfterSync: all(MASTER_LOG),
  logMasterAuth: CORRECT_MASTERAUTH,
  confStaleMasterauth: CORRECT_MASTERAUTH,
  logDiskFull: FREE_AND_SAVE,
  infoSaveFailed: FREE_AND_SAVE,
  infoAofFailed: all(operator.FREE_DISKS),
  infoMemoryFull: RAISE_MAXMEMORY,
  infoMemoryFull_noTtl: RAISE_MAXMEMORY,
  logLowMaxmemory: RAISE_MAXMEMORY,
  outOfMemory: RAISE_MAXMEMORY,
};

const named = (act: Parameters<typeof onNodes>[1]): Rule => on('1', act);

/** The lines of a tested remedy. The parameters are the groups of each pattern. */
const REMEDY_LINES: readonly (readonly [pattern: string, rule: Rule])[] = [
  [`^${NAMES}: .*move-slots`, all({ step: operator.finishMigrations })],
  [`^${NAMES}: ([A-Z].+)$`, (groups, reader) => ask(String(groups[2]), '1')(groups, reader)],
  [
    String.raw`^Wait (\d+) s$`,
    (groups) => [{ step: ({ world }) => world.advance(Number(groups[1]) * 1_000) }],
  ],
  [
    String.raw`^Set (\S+) to (\S+) on all nodes`,
    (groups) => [setOnAll(String(groups[1]), splitWords(String(groups[2]))?.[0] ?? '')],
  ],
  [`^Restart ${NAMES}`, named(operator.restart)],
  [`^Resume ${NAMES}`, named(operator.resume)],
  [`^Power on ${NAMES}`, named(operator.powerOn)],
  [`make it a replica of ${NAMES}`, named(async (scene, { port }) => (scene.successor = port))],
  ['^Heal the network', all(operator.HEAL)],
  ['^Repair the disk', all(operator.FREE_DISKS)],
];

function actionsOf(reader: Reader): readonly OperatorAction[] {
  const { advice, remedy } = reader.answer;
  if (advice === null || remedy.length > 0)
    return remedy.flatMap((line) =>
      REMEDY_LINES.flatMap(([pattern, rule]) => {
        const groups = new RegExp(pattern).exec(line);
        return groups === null ? [] : rule(Object.fromEntries(groups.entries()), reader);
      }),
    );
  const { code, params } = advice;
  const key = params['fix'] ?? [code, params['variant']].filter(Boolean).join('_');
  return RULES[key]?.(params, reader) ?? [];
}

/** An operator who is first asked for more output takes no step before the next answer. */
export function readAdvice(reader: Reader): Advice {
  const actions = actionsOf(reader);
  const [first] = actions;
  return first !== undefined && 'question' in first
    ? { questions: actions.flatMap((one) => ('question' in one ? one.question : [])), steps: [] }
    : { questions: [], steps: actions.flatMap((one) => ('step' in one ? one.step : [])) };
}
