/**
 * Sends the same generated commands to a real and a simulated Sentinel. The replies must match, and
 * once both have converged, so must their views of all instances and their events.
 */
import { Draw } from '../Draw.ts';
import type { Argv } from '../Family.ts';
import type { RealClient } from '../RealServer.ts';
import type { SimulatedServer } from '../SimulatedServer.ts';
import { comparable } from './comparable.ts';
import { drawQuestion, drawSentinel, homeOf, name } from './drawSentinel.ts';
import { EventLog, messagesIn } from './EventLog.ts';
import { RealSentinel } from './RealSentinel.ts';
import { simulatedSentinel } from './simulatedSentinel.ts';

export interface SentinelOutcome {
  readonly commands: number;
  /** The preceding commands and both replies, or an empty string if there is no difference. */
  readonly difference: string;
}

const BATCH = 20;
/** Timers run ten times a second, so a difference that remains after this time is permanent. */
const TIMEOUT_MS = 3_000;
const LOOK_MS = 50;
/**
 * The Sentinel timer runs at least every 100 ms, so a failover that finds no replica has ended
 * after this time.
 */
const STABLE_MS = 600;

/**
 * Raises two limits, so that a busy machine does not trigger TILT mode and no election times out
 * during the comparison.
 */
const STEADY: Argv = [
  'SENTINEL',
  'DEBUG',
  'tilt-trigger',
  '9000000',
  'election-timeout',
  '9000000',
];

const MONITORED: readonly Argv[] = ['mymaster', 'm1'].map((name) => [
  'SENTINEL',
  'MONITOR',
  name,
  homeOf(name),
  '2',
  '2',
]);

/**
 * Removes the `disconnected` flag, which changes briefly every second while the Sentinel tries to
 * reconnect to a dead instance.
 */
function passing(text: string): string {
  return text.replaceAll(',disconnected', '');
}

export async function compareSentinels(seed: number, commands: number): Promise<SentinelOutcome> {
  const id = seed.toString(16).padStart(40, 'f');
  const isOpen = seed % 3 === 0;
  const own = { myid: id, ...(isOpen ? { 'deny-scripts-reconfig': 'no' } : {}) };
  const lines = Object.entries(own).map(([name, value]) => [`sentinel ${name}`, value] as const);
  const real = await RealSentinel.start(lines.map((line) => line.join(' ')));
  const events = new EventLog(real.port);
  try {
    const simulated = simulatedSentinel(seed, real.port, Object.fromEntries(lines));
    const run = new Run(seed, real, await real.open(), events, simulated);
    return await run.go(commands);
  } finally {
    events.close();
    await real.stop();
  }
}

class Run {
  readonly #sentinel: RealSentinel;
  readonly #real: RealClient;
  readonly #events: EventLog;
  readonly #simulated: SimulatedServer;
  readonly #draw: Draw;
  readonly #hello: Argv;
  #history: Argv[] = [];
  #lastSummary = '';
  #done = 0;
  /** The real time up to which virtual time has been advanced. */
  #followedMs = performance.now();

  constructor(
    seed: number,
    sentinel: RealSentinel,
    real: RealClient,
    events: EventLog,
    simulated: SimulatedServer,
  ) {
    this.#sentinel = sentinel;
    this.#real = real;
    this.#events = events;
    this.#simulated = simulated;
    this.#draw = new Draw(seed);
    this.#hello = ['HELLO', seed % 2 === 0 ? '2' : '3'];
  }

  async go(commands: number): Promise<SentinelOutcome> {
    this.#simulated.begin(0, ['PSUBSCRIBE', '*']);
    const orders = [this.#hello, STEADY, ...MONITORED];
    await this.#real.send(orders);
    for (const argv of orders) this.#simulated.run(argv);
    let difference = '';
    while (difference === '' && this.#done < commands) {
      const batch = this.#draw.many(BATCH, BATCH, () => drawSentinel(this.#draw));
      difference = (await this.#runBatch(batch)) || (await this.#rest(0));
      if (difference === '' && this.#draw.chance(15)) difference = await this.#letDie();
    }
    return { commands: this.#done, difference };
  }

  /**
   * Makes the Sentinel mark a master and its other instances down, queries it, and then restores
   * it.
   */
  async #letDie(): Promise<string> {
    const draw = this.#draw;
    const master = name(draw);
    const set = ['SENTINEL', 'SET', master, 'quorum', draw.pick(['1', '2'])];
    return (
      (await this.#runBatch([[...set, 'down-after-milliseconds', '1']])) ||
      (await this.#rest(STABLE_MS)) ||
      (await this.#runBatch(draw.many(BATCH, BATCH, () => drawQuestion(draw)))) ||
      (await this.#runBatch([
        [...set, 'down-after-milliseconds', '3600000'],
        // Ends a failover that is waiting for votes, because a later change would race with the
        // next tick.
        ['SENTINEL', 'RESET', master],
      ])) ||
      (await this.#rest(STABLE_MS))
    );
  }

  async #runBatch(batch: readonly Argv[]): Promise<string> {
    const replies = await this.#real.send(batch);
    this.#follow();
    for (const [at, argv] of batch.entries()) {
      this.#done++;
      this.#history.push(argv);
      const real = comparable(argv, replies[at] ?? '');
      const simulated = comparable(argv, this.#simulated.run(argv));
      if (passing(real) !== passing(simulated)) return this.#report(real, simulated);
    }
    return '';
  }

  /**
   * Polls both Sentinels until they agree and have been stable for `stableMs`, or until the timeout.
   */
  async #rest(stableMs: number): Promise<string> {
    const endMs = performance.now() + TIMEOUT_MS;
    let [state, sinceMs] = ['', 0];
    for (;;) {
      const real = await this.#realState();
      this.#follow();
      const simulated = this.#simulatedState();
      if (real !== state) [state, sinceMs] = [real, performance.now()];
      if (real === simulated && performance.now() - sinceMs >= stableMs) return '';
      if (performance.now() > endMs) return this.#report(real, simulated);
      await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
    }
  }

  async #realState(): Promise<string> {
    const ask = async (argv: Argv): Promise<string> => (await this.#real.send([argv]))[0] ?? '';
    const lines: string[] = [];
    for (const argv of questions(await ask(['ROLE'])))
      lines.push(comparable(argv, await ask(argv)));
    return [
      ...lines,
      ...memoryIn(this.#sentinel.directives()),
      ...this.#events.received().toSorted(),
    ].join('\n');
  }

  #simulatedState(): string {
    const ask = (argv: Argv): string => this.#simulated.run(argv);
    const lines = questions(ask(['ROLE'])).map((argv) => comparable(argv, ask(argv)));
    this.#lastSummary += this.#simulated.takeOf(0);
    return [
      ...lines,
      ...memoryIn(this.#simulated.directives()),
      ...messagesIn(this.#lastSummary).toSorted(),
    ].join('\n');
  }

  /** Advances virtual time by the real time that has passed. */
  #follow(): void {
    const ms = Math.round(performance.now() - this.#followedMs);
    this.#simulated.catchUp(ms);
    this.#followedMs += ms;
  }

  #report(real: string, simulated: string): string {
    const [a, b] = [real.split('\n'), simulated.split('\n')];
    const only = (lines: string[], others: string[]): string =>
      lines.filter((line) => !others.includes(line)).join('\n    ');
    return [
      ...this.#history
        .slice(-40)
        .map((argv) => `  ${argv.map((word) => JSON.stringify(word)).join(' ')}`),
      `  real\n    ${only(a, b)}`,
      `  simulated\n    ${only(b, a)}`,
    ].join('\n');
  }
}

/**
 * The config lines that a Sentinel needs after a restart, normalized. Redis quotes some values, may
 * keep an empty address, and writes a renamed command as it was typed.
 */
function memoryIn(directives: readonly string[]): readonly string[] {
  return directives
    .filter((line) => line.startsWith('sentinel ') && line !== 'sentinel announce-ip ""')
    .map((line) =>
      line.includes(' rename-command ') ? line.toUpperCase() : line.replaceAll('"', ''),
    )
    .toSorted();
}

/** Returns every query about the masters listed in a Sentinel's ROLE reply. */
function questions(role: string): readonly Argv[] {
  const names = role.split('\r\n').filter((_line, at) => at >= 5 && at % 2 === 1);
  return [
    ['ROLE'],
    ['INFO', 'sentinel'],
    ['SENTINEL', 'MASTERS'],
    ['SENTINEL', 'CONFIG', 'GET', '*'],
    ['SENTINEL', 'DEBUG'],
    ...names.toSorted().flatMap((name): Argv[] => [
      ['SENTINEL', 'REPLICAS', name],
      ['SENTINEL', 'SENTINELS', name],
      ['SENTINEL', 'CKQUORUM', name],
    ]),
  ];
}
