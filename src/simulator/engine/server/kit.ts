/**
 * Builds the `ServerKit` of each kind of server: its command table, directives and hooks, collected
 * once from its extensions. A Sentinel is a redis-server with a different set of extensions.
 *
 * Functions are stored in this module, never in the simulation state.
 */
import type { NodeKind } from '../../../model/protocol/deployment.ts';
import { PROFILES } from '../../../model/protocol/servers/profiles.ts';
import type { CommandSpec } from './dispatch/CommandSpec.ts';
import type { ConfigTable } from './config/config.ts';
import type { DebugCommand } from './dispatch/DebugCommand.ts';
import type {
  CronStep,
  InfoSection,
  OrderedGate,
  OrderedStep,
  ServerExtension,
  ServerStep,
} from './Extension.ts';
import { fewGates, gateRow, type FewGates, type GateRow } from './dispatch/gateRow.ts';
import { NO_DATA_LISTENER, type DataListener } from './propagation/DataListener.ts';
import type { ServerState } from './ServerState.ts';
import {
  fewSteps,
  lastSteps,
  stepRow,
  runStepRow,
  type FewSteps,
  type LastSteps,
  type StepRow,
} from './eventLoop/stepRow.ts';
import type { World } from '../kernel/World.ts';
import type { Client } from './clients/Client.ts';
import type { Command } from './dispatch/Command.ts';

/** A command and, if it is a container command, its subcommands. */
export interface CommandLookup {
  /** The command name in the spelling that the client used. */
  readonly word: string;
  readonly spec: CommandSpec;
  readonly subcommands: ReadonlyMap<string, CommandSpec> | null;
}

/**
 * The tasks of one event loop phase (before sleep, or cron), in order and grouped by when they can
 * be skipped.
 */
export interface Phase<Step extends OrderedStep> {
  placed: Step[];
  /**
   * The functions that the event loop calls to run the complete list of before-sleep or cron tasks.
   * One function may run several tasks.
   */
  all: ServerStep[];
  /** The tasks that can never be skipped. Only these run on an idle server. */
  neverIdle: ServerStep[];
  /**
   * The tasks that can never be skipped (`neverIdle`), as the fixed-length tuple that the idle fast
   * path (`tickIdle`) calls.
   */
  lastSteps: LastSteps;
  /**
   * The tasks that can never be skipped, plus the periodic tasks. An idle server runs these in cron
   * ticks in which a periodic task is due.
   */
  awake: ServerStep[];
  /**
   * The `isIdle` predicates of these tasks. The tasks can be skipped only if all predicates return
   * true.
   */
  idleTests: ((server: ServerState) => boolean)[];
}

/** The commands and directives of one server profile; see `tablesOf`. */
export interface ServerTables {
  /** The command table, keyed by lower-case name (`parent|sub` for a subcommand). */
  commands: Map<string, CommandSpec>;
  /** The subcommands in `commands`, keyed by their parent's name and then by their own. */
  subcommands: ReadonlyMap<string, ReadonlyMap<string, CommandSpec>>;
  /**
   * A cache of `commands`, keyed by a hash of the name as clients spell it. Filled by
   * `findCommand`.
   */
  lookups: (CommandLookup | undefined)[];
  configs: ConfigTable;
}

export interface ServerKit {
  extensions: ServerExtension[];
  /** The tables of each profile that has been used, by the profile's index. */
  tables: (ServerTables | undefined)[];
  /** Subcommands of DEBUG by name. */
  debug: Map<string, DebugCommand>;
  gates: OrderedGate[];
  /** The pre-command checks, as the fixed-length tuple that `passGates` calls. */
  gateRow: GateRow;
  /** The pre-command checks that must run even on the fast path for simple key-value commands. */
  constantGates: FewGates;
  /**
   * The `isIdle` predicates of the pre-command checks and before-sleep tasks. The checks are
   * skipped only if all predicates return true.
   */
  skipTests: ((server: ServerState) => boolean)[];
  beforeSleep: Phase<OrderedStep>;
  /** All before-sleep tasks, as the fixed-length tuple that `runStepRow` calls. */
  sleepRow: StepRow;
  /**
   * The before-sleep tasks that must run even if the event loop iteration handled only simple
   * key-value commands on the fast path.
   */
  constantSteps: FewSteps;
  cron: Phase<CronStep>;
  /** The periods of the cron tasks that do not run in every tick, in ms. */
  cronPeriods: number[];
  info: InfoSection[];
  /** Hot-path hooks, collected from the extensions that define them. */
  onAccept: NonNullable<ServerExtension['onAccept']>[];
  onPropagate: NonNullable<ServerExtension['onPropagate']>[];
  onRefusal: NonNullable<ServerExtension['onRefusal']>[];
  onCommandDone: NonNullable<ServerExtension['onCommandDone']>[];
  onCall: NonNullable<ServerExtension['onCall']>[];
  onPlainCommand: NonNullable<ServerExtension['onPlainCommand']>[];
  afterReply: ServerStep[];
  /** The event handler for each socket role. */
  onSocket: ServerExtension['onSocket'][];
  onSocketlessHeartbeat: ServerExtension['onSocketlessHeartbeat'];
  dataListener: DataListener;
  /** The fast path in `workloadCommand.ts`. It returns false if it has not executed the command. */
  runWorkloadCommand: (
    world: World,
    server: ServerState,
    client: Client,
    command: Command,
  ) => boolean;
}

/**
 * The command table, directives and hooks of a redis-server. This is a constant so that compiled
 * code can refer to it directly.
 */
export const kit: ServerKit = emptyKit();
const kits: Readonly<Record<NodeKind, ServerKit>> = { server: kit, sentinel: emptyKit() };

/** The command table, directives and hooks of this kind of server. */
export function kitOf({ kind }: Pick<ServerState, 'kind'>): ServerKit {
  return kind === 'server' ? kit : kits[kind];
}

function emptyKit(): ServerKit {
  return {
    extensions: [],
    tables: PROFILES.map(() => undefined),
    debug: new Map(),
    gates: [],
    gateRow: gateRow([]),
    constantGates: fewGates([]),
    skipTests: [],
    beforeSleep: emptyPhase(),
    sleepRow: stepRow([]),
    constantSteps: fewSteps([]),
    cron: emptyPhase(),
    cronPeriods: [],
    info: [],
    onAccept: [],
    onPropagate: [],
    onRefusal: [],
    onCommandDone: [],
    onCall: [],
    onPlainCommand: [],
    afterReply: [],
    onSocket: [],
    onSocketlessHeartbeat: undefined,
    dataListener: NO_DATA_LISTENER,
    runWorkloadCommand: () => false,
  };
}

function emptyPhase<Step extends OrderedStep>(): Phase<Step> {
  return { placed: [], all: [], neverIdle: [], lastSteps: lastSteps([]), awake: [], idleTests: [] };
}

/**
 * Builds the command table, directives and hooks of a kind of server from a list of extensions. A
 * later call replaces them, which lets tests use their own lists.
 */
export function assembleServer(
  extensions: readonly ServerExtension[],
  kind: NodeKind = 'server',
): void {
  const kit = kitOf({ kind });
  Object.assign(kit, emptyKit(), { extensions: [...extensions] });
  for (const extension of extensions) addExtension(kit, extension);
  kit.gates.sort((a, b) => a.at - b.at);
  kit.gateRow = gateRow(kit.gates.map(({ gate }) => gate));
  orderPhase(kit.beforeSleep);
  kit.sleepRow = stepRow(kit.beforeSleep.all);
  kit.beforeSleep.all = [(world, server) => runStepRow(kit.sleepRow, world, server)];
  sortSkippable(kit);
  orderPhase(kit.cron);
  const periods = kit.cron.placed.map((step) => step.everyMs ?? 0).filter((ms) => ms > 0);
  kit.cronPeriods = [...new Set(periods)];
}

/**
 * Separates the pre-command checks and before-sleep tasks that simple key-value commands can skip
 * from those that must always run.
 */
function sortSkippable(kit: ServerKit): void {
  const { gates, beforeSleep } = kit;
  const steps = beforeSleep.placed.filter((step) => step.dependsOnCommands !== true);
  kit.constantGates = fewGates(
    gates.filter(({ isIdle }) => isIdle === undefined).map(({ gate }) => gate),
  );
  kit.skipTests = [...new Set([...gates, ...steps].flatMap(({ isIdle }) => isIdle ?? []))];
  const isMinding = ({ isIdle, dependsOnCommands }: OrderedStep): boolean =>
    isIdle === undefined || dependsOnCommands === true;
  kit.constantSteps = fewSteps(beforeSleep.placed.filter(isMinding).map(({ step }) => step));
}

function orderPhase(phase: Phase<OrderedStep>): void {
  phase.placed.sort((a, b) => a.at - b.at);
  for (const placed of phase.placed) {
    phase.all.push(placed.step);
    if (placed.isIdle !== undefined) {
      // Tasks with the same `isIdle` predicate share one entry, so that the predicate runs only
      // once.
      if (!phase.idleTests.includes(placed.isIdle)) phase.idleTests.push(placed.isIdle);
      continue;
    }
    phase.awake.push(placed.step);
    if ((placed as CronStep).everyMs === undefined) phase.neverIdle.push(placed.step);
  }
  phase.lastSteps = lastSteps(phase.neverIdle);
}

function addAnswers(kit: ServerKit, extension: ServerExtension): void {
  for (const command of extension.debug ?? []) kit.debug.set(command.name, command);
  kit.info.push(...(extension.info ?? []));
}

function addExtension(kit: ServerKit, extension: ServerExtension): void {
  addAnswers(kit, extension);
  kit.gates.push(...(extension.gates ?? []));
  kit.beforeSleep.placed.push(...(extension.beforeSleep ?? []));
  kit.cron.placed.push(...(extension.cron ?? []));
  if (extension.onAccept !== undefined) kit.onAccept.push(extension.onAccept);
  if (extension.onPropagate !== undefined) kit.onPropagate.push(extension.onPropagate);
  if (extension.onRefusal !== undefined) kit.onRefusal.push(extension.onRefusal);
  if (extension.onCommandDone !== undefined) kit.onCommandDone.push(extension.onCommandDone);
  if (extension.onCall !== undefined) kit.onCall.push(extension.onCall);
  if (extension.onPlainCommand !== undefined) kit.onPlainCommand.push(extension.onPlainCommand);
  if (extension.afterReply !== undefined) kit.afterReply.push(extension.afterReply);
  kit.onSocketlessHeartbeat ??= extension.onSocketlessHeartbeat;
  kit.dataListener = extension.dataListener ?? kit.dataListener;
  for (const role of extension.roles ?? []) kit.onSocket[role] = extension.onSocket;
}
