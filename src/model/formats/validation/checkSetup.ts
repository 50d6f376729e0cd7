/** Validates the setup of a run. Forms, links and API callers are all untrusted. */
import { FIRST_LAB_VERSION } from '../../protocol/labVersion.ts';
import { checkApplication } from './checkApplication.ts';
import { fail, ok, type Result } from '../../base/Result.ts';
import type { RequestError } from '../../protocol/messages.ts';
import {
  CLIENT_LIBRARIES,
  ENGINE_VERSION,
  type LiveSetup,
  type NetworkSetup,
  type ReplayCommand,
  type RunSetup,
  type SitesSetup,
  type WorkloadSetup,
} from '../../protocol/RunSetup.ts';
import { SERVER_NAMES } from '../../protocol/servers/serverNames.ts';
import { SITES_MAX } from '../setup/sites.ts';
import type { DirectiveValidator } from '../../protocol/Directives.ts';
import { checkDirectives, validatorFor } from './checkDirectives.ts';
import { Checker } from './Checker.ts';
import { checkHosts, checkProcesses } from './checkProcesses.ts';
import { checkSupervision } from './checkSupervision.ts';
import { keepWithin } from './keepWithin.ts';
import {
  ARGUMENTS_MAX,
  IP_CHARS_MAX,
  NODES_MAX,
  REPLAY_COMMANDS_MAX,
  RUN_US_MAX,
  INSTANCES_MAX,
} from '../../protocol/limits.ts';
import { SENTINEL_DEFAULTS } from '../setup/sharedSettings.ts';
import { SERVER_SIZES } from '../../protocol/ServerSize.ts';
import { checkTraffic } from './checkTraffic.ts';
import { LAB_NODES_MAX } from '../../protocol/terminal/terminalLimits.ts';
import { checkLabGoals } from './checkLabGoals.ts';

export const SETUP_LATENCY_US_MAX = 10_000_000;

export function checkSetup(
  setup: unknown,
  refuseConfig: DirectiveValidator,
): Result<RunSetup, RequestError> {
  const check = new Checker();
  const given = check.record(setup, 'setup');
  const { live } = given;
  const common = checkCommon(check, given);
  if (given['lab'] !== undefined && check.flag(given['lab'], 'lab'))
    return checkLab(check, given, common);
  const hosts = checkHosts(check, given['hosts']);
  const validator = validatorFor(given, refuseConfig);
  const checked: RunSetup = {
    ...common,
    config: checkDirectives(check, given['config'], validator),
    hosts,
    processes: checkProcesses(check, given['processes'], hosts, validator),
    shards: check.whole(given['shards'], 'shards', 0, NODES_MAX),
    ...(live === undefined ? {} : { live: checkLive(check, live) }),
  };
  return check.error === null ? ok(checked) : fail(check.error);
}

function checkLab(
  check: Checker,
  given: Readonly<Record<string, unknown>>,
  common: CommonSetup,
): Result<RunSetup, RequestError> {
  check.list(given['hosts'], 'hosts', 0, 0);
  check.list(given['processes'], 'processes', 0, 0);
  check.list(Object.keys(check.record(given['config'], 'config')), 'config', 0, 0);
  for (const name of ['live', 'supervision', 'settled'])
    if (given[name] !== undefined) check.refuse('notInLab', `A lab cannot have "${name}".`);
  const goals = given['goals'] !== undefined && { goals: checkLabGoals(check, given['goals']) };
  const rules = checkLabVersion(check, given['labVersion']);
  if (check.error !== null) return fail(check.error);
  const empty = { config: {}, hosts: [], processes: [], shards: 0 };
  return ok({ ...common, ...empty, lab: true, ...goals, ...rules });
}

export function checkLabVersion(check: Checker, given: unknown): Pick<RunSetup, 'labVersion'> {
  return given === undefined
    ? {}
    : { labVersion: check.whole(given, 'labVersion', FIRST_LAB_VERSION, ENGINE_VERSION) };
}

type CommonSetup = Pick<
  RunSetup,
  | 'engineVersion'
  | 'seed'
  | 'scenario'
  | 'server'
  | 'network'
  | 'machine'
  | 'serverSize'
  | 'workload'
  | 'settled'
  | 'unboundClients'
  | 'engine11Rules'
  | 'sentinelSettings'
  | 'supervision'
>;

/**
 * Validates the fields that all setups have, whether they list their processes or give only node
 * counts.
 */
export function checkCommon(check: Checker, given: Readonly<Record<string, unknown>>): CommonSetup {
  const version = given['engineVersion'];
  if (version !== ENGINE_VERSION) {
    const { code, text, params } = otherVersion(version);
    check.refuse(code, text, params);
  }
  return {
    engineVersion: ENGINE_VERSION,
    seed: check.whole(given['seed'], 'seed', 0, 4_294_967_295),
    scenario: check.text(given['scenario'], 'scenario', 64),
    ...(given['server'] !== undefined && {
      server: check.choice(given['server'], 'server', SERVER_NAMES),
    }),
    network: checkNetwork(check, given['network']),
    machine: check.choice(given['machine'], 'machine', [
      'typical',
      'recorded',
      'contended',
      'free',
    ]),
    ...(given['serverSize'] !== undefined && {
      serverSize: check.choice(given['serverSize'], 'serverSize', SERVER_SIZES),
    }),
    workload: checkWorkload(check, given['workload']),
    // Runs saved by earlier versions lack the `settled` field (start with an already formed
    // cluster). Leave it absent, so that their nodes still boot from scratch.
    ...(given['settled'] !== undefined &&
      check.flag(given['settled'], 'settled') && { settled: true }),
    ...(given['unboundClients'] !== undefined &&
      check.flag(given['unboundClients'], 'unboundClients') && { unboundClients: true }),
    ...(given['engine11Rules'] !== undefined &&
      check.flag(given['engine11Rules'], 'engine11Rules') && { engine11Rules: true }),
    ...checkSupervision(check, given['supervision']),
    ...(given['sentinelSettings'] !== undefined && {
      sentinelSettings: checkSentinelSettings(check, given['sentinelSettings']),
    }),
  };
}

function checkSentinelSettings(check: Checker, given: unknown): RunSetup['config'] {
  const options = Object.entries(check.record(given, 'sentinelSettings')).map(([name, value]) => [
    check.choice(name, 'sentinelSettings', Object.keys(SENTINEL_DEFAULTS)),
    String(check.whole(Number(check.text(value, name, 16)), name, 1, Number.MAX_SAFE_INTEGER)),
  ]);
  return Object.fromEntries(options);
}

/** Returns the number of nodes that a run's first input may name. Only running a lab shows its nodes. */
export function nodeCountOf(setup: RunSetup): number {
  return setup.lab ? LAB_NODES_MAX : setup.processes.length;
}

/** The error for a run from another engine version, which cannot be reproduced by this one. */
function otherVersion(version: unknown): Required<RequestError> {
  const given = typeof version === 'number' ? version : -1;
  return {
    code: 'linkVersion',
    text: `This run was created with engine version ${given}, but this page has version ${ENGINE_VERSION}.`,
    params: { given, supported: ENGINE_VERSION },
  };
}

/**
 * Validates the setup's `live` field, which is present only if the simulation was started to serve
 * real Redis clients over TCP.
 */
export function checkLive(check: Checker, live: unknown): LiveSetup {
  const given = check.record(live, 'live');
  return {
    ip: check.bytes(given['ip'], 'live.ip', IP_CHARS_MAX),
    startWallUs: check.whole(given['startWallUs'], 'live.startWallUs', 0, 2 ** 53 - 1),
    ...(given['instantClients'] === true && { instantClients: true }),
  };
}

function checkNetwork(check: Checker, network: unknown): NetworkSetup {
  const given = check.record(network, 'network');
  return {
    latencyUs: check.whole(given['latencyUs'], 'latencyUs', 1, SETUP_LATENCY_US_MAX),
    jitterUs: check.whole(given['jitterUs'], 'jitterUs', 0, 10_000_000),
    lossPermille: check.whole(given['lossPermille'], 'lossPermille', 0, 900),
    bandwidthBps: check.whole(given['bandwidthBps'], 'bandwidthBps', 0, 1e12),
    clientLatencyUs: check.whole(given['clientLatencyUs'], 'clientLatencyUs', 1, 10_000_000),
    ...(given['sites'] !== undefined && { sites: checkSites(check, given['sites']) }),
  };
}

function checkSites(check: Checker, sites: unknown): SitesSetup {
  const given = check.record(sites, 'sites');
  const listOf = (name: string, max: number): readonly number[] =>
    check
      .list(given[name], `sites.${name}`, 1, max)
      .map((site) => check.whole(site, `sites.${name}`, 0, SITES_MAX - 1));
  return {
    ofHost: listOf('ofHost', NODES_MAX),
    latencyUs: check.whole(given['latencyUs'], 'sites.latencyUs', 0, SETUP_LATENCY_US_MAX),
    ...(given['ofInstance'] !== undefined && { ofInstance: listOf('ofInstance', INSTANCES_MAX) }),
  };
}

export function checkWorkload(check: Checker, workload: unknown): WorkloadSetup {
  const given = check.record(workload, 'workload');
  const { replay = null } = given;
  return {
    clients: check.whole(given['clients'], 'clients', 0, 1_000),
    ratePerSecond: check.whole(given['ratePerSecond'], 'ratePerSecond', 0, 10_000_000),
    keySpace: check.whole(given['keySpace'], 'keySpace', 1, 10_000_000),
    readPercent: check.whole(given['readPercent'], 'readPercent', 0, 100),
    valueBytes: check.whole(given['valueBytes'], 'valueBytes', 0, 1_048_576),
    pipeline: check.whole(given['pipeline'], 'pipeline', 1, 1_000),
    readFromReplicas: check.flag(given['readFromReplicas'], 'readFromReplicas'),
    replay: replay === null ? null : checkReplay(check, replay),
    ...checkClientOptions(check, given),
    ...(given['application'] !== undefined && {
      application: checkApplication(check, given['application']),
    }),
    ...(given['traffic'] !== undefined && { traffic: checkTraffic(check, given) }),
  };
}

/**
 * Validates the options of the simulated clients. Runs saved by earlier versions lack these fields,
 * and an absent field stays absent.
 */
function checkClientOptions(
  check: Checker,
  { library, timeoutMs, waitMs, fixedAddress, instances }: Readonly<Record<string, unknown>>,
): Partial<WorkloadSetup> {
  return {
    ...(library !== undefined && { library: check.choice(library, 'library', CLIENT_LIBRARIES) }),
    ...(timeoutMs !== undefined && { timeoutMs: check.whole(timeoutMs, 'timeoutMs', 1, 600_000) }),
    ...(waitMs !== undefined && { waitMs: check.whole(waitMs, 'waitMs', 1, 600_000) }),
    ...(instances !== undefined && {
      instances: check.whole(instances, 'instances', 1, INSTANCES_MAX),
    }),
    ...(fixedAddress !== undefined &&
      check.flag(fixedAddress, 'fixedAddress') && { fixedAddress: true }),
  };
}

/**
 * The highest possible database index. Redis stores the number of databases in a C int (config.c,
 * `databases`).
 */
const DATABASE_MAX = 2 ** 31 - 2;

function checkReplay(check: Checker, replay: unknown): readonly ReplayCommand[] {
  const checked: ReplayCommand[] = [];
  let previousUs = 0;
  for (const one of check.list(replay, 'replay', 1, REPLAY_COMMANDS_MAX)) {
    const given = check.record(one, 'replay');
    previousUs = check.whole(given['atUs'], 'replay.atUs', previousUs, RUN_US_MAX);
    const { db } = given;
    checked.push({
      atUs: previousUs,
      client: check.whole(given['client'], 'replay.client', 0, 100_000),
      ...(db !== undefined && { db: check.whole(db, 'replay.db', 0, DATABASE_MAX) }),
      argv: checkArgv(check, given['argv']),
    });
    if (check.error !== null) break;
  }
  return checked;
}

/**
 * Validates a command's arguments: binary strings whose total length is within the console's limit.
 */
export function checkArgv(check: Checker, argv: unknown): readonly string[] {
  keepWithin(check, 'commandWords', 'argv', argv);
  const words = check
    .list(argv, 'argv', 1, ARGUMENTS_MAX)
    .map((word) => check.bytes(word, 'argv', Infinity));
  const bytes = words.reduce((sum, word) => sum + word.length, 0);
  keepWithin(check, 'commandBytes', 'argv', bytes);
  return words;
}
