/** Evaluates the start of a container once, to see which servers it starts and with which settings. */
import { emptyVolume, Files, type Storage } from '../../shell/Files.ts';
import { Progress, type Unread } from '../../shell/Progress.ts';
import { Origins, type Place, type PlacedText } from '../../shell/Origins.ts';
import { baseName } from '../../shell/paths.ts';
import { commonProgram } from '../../shell/programs.ts';
import { unknownResult } from '../../shell/results.ts';
import { runArguments, runLimited } from '../../shell/runCommand.ts';
import { runNode } from '../../shell/runNode.ts';
import { Shell, type Call, type Machine, type Program, type Status } from '../../shell/Shell.ts';
import { Steps } from '../../shell/Steps.ts';
import type { Project } from '../Project.ts';
import type { ClientCall, Line } from '../Workload.ts';
import { bitnamiProgram, isBitnamiLibrary } from './bitnamiImage.ts';
import type { Container, Launch } from './Container.ts';
import { imageOf } from './images.ts';
import { launchOf, linesOfFile } from './serverLines.ts';

export interface Outcome {
  readonly launches: Launch[];
  readonly calls: Omit<ClientCall, 'isCertain'>[];
  /** The seconds of each `sleep`, with the number of calls before it. */
  readonly sleeps: { readonly seconds: number; readonly calls: number }[];
  /** The scripts that were not provided or could not be evaluated. */
  readonly unread: Unread[];
  /** The programs that ran, but are not modelled. */
  readonly unmodelled: Set<string>;
  /** Whether the main process has ended after starting a server as a daemon. */
  hasEnded: boolean;
}

export interface PodStart {
  readonly project: Project;
  readonly hostname: string;
  /** The init containers. */
  readonly before: readonly Container[];
  readonly substitute: Storage['substitute'];
}

const UNREAD_MAX = 8;
/** The steps that a run takes apart from its commands, and the memory of a line or an argument that is kept. */
const RUN_STEPS = 100;
const LINE_BYTES = 120;

/** Whether a script has exceeded a limit, so that running it again is of no use. */
export function isStopped({ unread }: Pick<Outcome, 'unread'>): boolean {
  return unread.some(({ cause }) => cause === 'steps' || cause === 'depth');
}

/** The result of a probe or a hook. */
export interface Executed {
  readonly isSuccess: boolean;
  /** Whether it ran a script that was not provided or could not be evaluated. */
  readonly isUnread: boolean;
  /** Whether it waits for ever. */
  readonly isEndless: boolean;
}

/** Replaces some of a container's programs. It receives the one that would run otherwise. */
export type Programs = (name: string, usual: Program | undefined) => Program | undefined;

export function runContainer(container: Container, pod: PodStart, ask: Machine['ask']): Outcome {
  return firstStart(container, pod, storageOf(pod), ask).outcome;
}

/**
 * Starts a container, adds a line to its server's configuration file as CONFIG REWRITE would, and
 * starts the container again.
 *
 * @param isNewPod whether the init containers also run again
 */
export function restartContainer(
  container: Container,
  pod: PodStart,
  line: string,
  isNewPod: boolean,
): Launch | undefined {
  const storage = storageOf(pod);
  const run = firstStart(container, pod, storage, () => false);
  const path = run.outcome.launches.splice(0)[0]?.file?.path;
  if (path === undefined) return undefined;
  run.files.write(path, `${run.files.find(path) ?? pod.substitute(path)?.text ?? ''}\n${line}\n`);
  if (isNewPod) runInitContainers(pod, storage, () => false, run.outcome);
  run.start();
  return run.outcome.launches[0];
}

/** Runs a command in a container, as a probe or a hook does. */
export function execIn(
  container: Container,
  pod: PodStart,
  ask: Machine['ask'],
  argv: readonly PlacedText[],
  programs: Programs,
): Executed {
  const run = new Run(container, pod, storageOf(pod), ask, noOutcome(), programs);
  const status = run.run(argv);
  const isSuccess = typeof status === 'number' ? status === 0 : !ask(status);
  const causes = run.outcome.unread.map(({ cause }) => cause);
  const isEndless = causes.includes('endless');
  return {
    isSuccess: isSuccess && !isEndless,
    isUnread: causes.some((one) => one !== 'endless'),
    isEndless,
  };
}

function storageOf({ project: { unknowns }, substitute }: PodStart): Storage {
  return { written: new Map(), origins: new Origins(), unknowns, substitute };
}

function noOutcome(): Outcome {
  return {
    launches: [],
    calls: [],
    sleeps: [],
    unread: [],
    unmodelled: new Set(),
    hasEnded: false,
  };
}

function runInitContainers(
  pod: PodStart,
  storage: Storage,
  ask: Machine['ask'],
  outcome: Outcome,
): void {
  for (const one of pod.before)
    new Run(one, pod, storage, ask, { ...outcome, launches: [], unmodelled: new Set() }).start();
}

function firstStart(
  container: Container,
  pod: PodStart,
  storage: Storage,
  ask: Machine['ask'],
): Run {
  const outcome = noOutcome();
  runInitContainers(pod, storage, ask, outcome);
  const run = new Run(container, pod, storage, ask, outcome);
  run.start();
  return run;
}

class Run {
  readonly outcome: Outcome;
  readonly #container: Container;
  readonly #pod: PodStart;
  readonly #machine: Machine;
  #isBuilding = true;
  #daemonStep = -1;

  constructor(
    container: Container,
    pod: PodStart,
    storage: Storage,
    ask: Machine['ask'],
    outcome: Outcome,
    programs: Programs = (_, usual) => usual,
  ) {
    this.#container = container;
    this.#pod = pod;
    this.outcome = outcome;
    const isKnown =
      !['custom', 'other'].includes(imageOf(container.image).family) || container.build;
    const root = {
      ...emptyVolume('/', isKnown ? 'complete' : 'partial'),
      fileAt: (path: string) =>
        isBitnamiLibrary(`/${path}`) ? { text: '', at: container.at } : null,
    };
    const steps = new Steps();
    this.#machine = {
      files: new Files(root, storage, steps),
      steps,
      hasDash: !/alpine|busybox/.test(container.image),
      origins: storage.origins,
      unknowns: storage.unknowns,
      scripts: pod.project.scripts,
      run: runNode,
      programOf: (name) => programs(baseName(name), this.#programOf(name)),
      // An image exists only if every step of its build has succeeded.
      ask: (question) => !this.#isBuilding && ask(question),
      onUnread: (unread) => this.#report(unread),
      progress: new Progress(),
    };
    this.#build();
  }

  get files(): Files {
    return this.#machine.files;
  }

  start(): void {
    const { argv, hook } = this.#container;
    this.run(argv);
    this.outcome.hasEnded = this.#daemonStep === this.#machine.progress.commands;
    if (hook !== undefined) this.run(hook);
  }

  run(words: readonly PlacedText[]): Status {
    const { folder, at } = this.#container;
    for (const word of words) this.#machine.origins.add(word);
    return this.#evaluate(
      words.map(({ text }) => text),
      folder,
      words.at(-1)?.at ?? at,
    );
  }

  #evaluate(argv: readonly string[], folder: string, at: Place): Status {
    const { files, steps } = this.#machine;
    const shell = this.#shell(folder, at);
    files.assumeFolder(folder);
    const status = runLimited(shell, argv, { input: { text: '' }, write: () => {} });
    this.#pod.project.budget.spend(RUN_STEPS + shell.variables.size + steps.take(), at);
    return status;
  }

  /** An endless loop does no harm after the server has started, or in a sidecar among the init containers. */
  #report(found: Unread): void {
    const { unread, launches } = this.outcome;
    const isSidecar = this.#container.spec?.has('restartPolicy') === true;
    if (found.cause === 'endless' && (launches.length > 0 || isSidecar)) return;
    const isLimit = isStopped({ unread: [found] });
    if (isLimit || (!this.#isBuilding && unread.length < UNREAD_MAX)) unread.push(found);
  }

  #keep(texts: readonly string[], at: Place): void {
    const bytes = texts.reduce((sum, { length }) => sum + LINE_BYTES + length, 0);
    this.#pod.project.budget.hold(bytes, at);
  }

  #build(): void {
    const { build = [], mounts } = this.#container;
    for (const step of build)
      if ('copy' in step) this.files.mount(step.copy);
      else this.#evaluate(step.run, step.folder, step.at);
    this.#isBuilding = false;
    for (const mount of mounts) this.files.mount(mount);
  }

  #shell(folder: string, at: Place): Shell {
    const variables = [...this.#container.environment].map(
      ([name, { value }]): [string, string] => [name, value],
    );
    return new Shell(this.#machine, [['HOSTNAME', this.#pod.hostname], ...variables], folder, at);
  }

  #programOf(path: string): Program | undefined {
    const name = baseName(path);
    const { family, product, variant } = imageOf(this.#container.image);
    if (/^(?:redis|valkey)-(?:server|sentinel)$/.test(name)) return (call) => this.#start(call, []);
    if (/^(?:redis|valkey)-(?:cli|trib(?:\.rb|\.py)?)$/.test(name))
      return (call) => this.#send(call);
    if (name === 'sleep') return (call) => this.#sleep(call);
    if (name === 'ruby') return (call) => runArguments(call.shell, call.args, call);
    if (name === 'docker-entrypoint.sh' && (family === 'official' || !path.includes('/')))
      return officialEntrypoint;
    if (name === 'redis-stack-server' || (family === 'stack' && path === '/entrypoint.sh'))
      return (call) => this.#startStack(call);
    const folder = variant === 'server' ? product : `${product}-${variant}`;
    const isBitnami = family === 'bitnami' || path.startsWith('/opt/bitnami/');
    const own = isBitnami
      ? bitnamiProgram(path, folder, this.#container, this.#start.bind(this))
      : undefined;
    const program = own ?? commonProgram(path);
    if (program === undefined && !this.#isBuilding) this.outcome.unmodelled.add(name);
    return program;
  }

  #start(call: Call, generated: readonly Line[]): number {
    if (this.#isBuilding || call.args.some((arg) => /^(?:-v|--version)$/.test(arg))) return 0;
    const launch = launchOf(call, generated);
    const isDaemon = /yes/i.test(
      launch.lines.findLast(({ text }) => /^daemonize /i.test(text))?.text ?? '',
    );
    this.#keep(
      launch.lines.map(({ text }) => text),
      launch.at,
    );
    this.outcome.launches.push(launch);
    if (isDaemon) this.#daemonStep = this.#machine.progress.commands;
    this.#machine.progress.isBlocked = !isDaemon && !call.isBackground;
    return 0;
  }

  #startStack(call: Call): number {
    const { shell } = call;
    const hasFile = shell.machine.files.has('/redis-stack.conf');
    const more = (shell.get('REDIS_ARGS') ?? '').split(/\s+/).filter((word) => word !== '');
    const args = [...call.args, ...more, '--protected-mode', 'no'];
    return this.#start(
      { ...call, args },
      hasFile ? linesOfFile(shell, '/redis-stack.conf', shell.at) : [],
    );
  }

  #sleep(call: Call): ReturnType<Program> {
    const { sleeps, calls } = this.outcome;
    sleeps.push({ seconds: Number.parseFloat(call.args[0] ?? '') || 0, calls: calls.length });
    return commonProgram('sleep')?.(call) ?? 0;
  }

  #send(call: Call): ReturnType<Program> {
    const args = call.name.includes('-trib') ? ['--cluster', ...call.args] : call.args;
    this.#keep(args, call.shell.at);
    if (!this.#isBuilding)
      this.outcome.calls.push({ args, at: call.shell.at, from: this.#pod.hostname });
    return unknownResult(call);
  }
}

/** The script of the official images starts the server if it gets only options or a file. */
function officialEntrypoint(call: Call): ReturnType<Program> {
  const { shell, args } = call;
  const argv = /^-|\.conf$/.test(args[0] ?? '') ? ['redis-server', ...args] : args;
  const extra = argv[0]?.endsWith('-server') ? (shell.get('VALKEY_EXTRA_FLAGS') ?? '') : '';
  return runArguments(shell, [...argv, ...extra.split(/\s+/).filter((word) => word !== '')], call);
}
