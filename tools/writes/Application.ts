/**
 * A test application that sends short command sequences (jobs) to a deployment and keeps its own
 * record of every acknowledged write.
 */
import { writeOf } from '../../src/engine/keyspace/workloadValues.ts';
import type { LiveWorld } from '../../src/host/live/LiveWorld.ts';
import { below, chance, pick, type RandomSource } from '../simulation/RandomSource.ts';
import type { ExternalClients, Reply } from './ExternalClients.ts';
import { JOBS, NEWER_JOBS, type Job, type JobCommand, type Step } from './jobs.ts';

/**
 * An acknowledged write. It has no `argv` if it came from the built-in simulated clients instead of
 * the test application.
 */
export type RecordedWrite = JobCommand;

/**
 * The hash tags of the keys, two for each of three masters. Using few slots ensures that each
 * migrated slot contains many keys.
 */
export const TAGS: readonly string[] = ['b', 'f', 'c', 'g', 'a', 'd'];

export class Application {
  readonly writes: RecordedWrite[] = [];
  private readonly random: RandomSource;
  private readonly live: LiveWorld;
  private readonly clients: ExternalClients;
  private readonly open: Step[][] = [];
  private readonly kinds: readonly Job[];
  private jobs = 0;

  constructor(
    random: RandomSource,
    live: LiveWorld,
    clients: ExternalClients,
    usesNewerCommands: boolean,
  ) {
    this.kinds = usesNewerCommands ? [...JOBS, ...NEWER_JOBS, ...NEWER_JOBS] : JOBS;
    this.random = random;
    this.live = live;
    this.clients = clients;
  }

  /**
   * Starts a new job (a short command sequence from `JOBS`), or sends the next step of an
   * unfinished job.
   */
  work(): void {
    const { random, open } = this;
    if (open.length === 0 || chance(random, 50)) {
      const name = `{${pick(random, TAGS)}}${++this.jobs}`;
      open.push([...pick(random, this.kinds)(`${name}a`, `${name}b`)]);
    }
    const at = below(random, open.length);
    const step = open[at]?.shift();
    if (open[at]?.length === 0) open.splice(at, 1);
    const masters = this.live.nodes().filter(({ role }) => role === 'master');
    if (step !== undefined && masters.length > 0) this.send(step, pick(random, masters).index, 3);
    this.clients.wait(pick(random, [1, 1, 5, 40]));
  }

  recordWorkloadWrite(write: number, key: number): void {
    const isIn = (value: unknown): boolean => typeof value === 'string' && writeOf(value) === write;
    this.writes.push({ argv: [], effects: [[{ db: 0, key: `key:${key}`, isIn }]] });
  }

  private send(step: Step, node: number, redirections: number, isAsking = false): void {
    const { commands, isTransaction } = step;
    const argvs = commands.map(({ argv }) => argv);
    const sent = isTransaction ? [['MULTI'], ...argvs, ['EXEC']] : argvs;
    const replies: Reply[] = [];
    this.clients.send(node, isAsking ? [['ASKING'], ...sent] : sent, (reply, index) => {
      const at = index - Number(isAsking);
      if (at < 0) return;
      replies.push(reply);
      if (!isTransaction) this.record(commands[at], reply);
      else if (Array.isArray(reply))
        reply.forEach((one: Reply, i) => this.record(commands[i], one));
      if (replies.length === sent.length && redirections > 0)
        this.follow(step, replies, redirections);
    });
  }

  /**
   * Resends a pipeline or transaction that got a redirection to its new target, unless part of it
   * has already been executed.
   */
  private follow(step: Step, replies: readonly Reply[], redirections: number): void {
    const answers = step.isTransaction ? replies.slice(1, 2) : replies;
    const [first] = answers;
    if (!answers.every((one) => one instanceof Error) || !(first instanceof Error)) return;
    const [, kind, port] = /^(MOVED|ASK) \d+ \S*:(\d+)/.exec(first.message) ?? [];
    const node = this.live.ports().indexOf(Number(port));
    if (node >= 0) this.send(step, node, redirections - 1, kind === 'ASK');
  }

  private record(command: JobCommand | undefined, reply: Reply): void {
    const hasChanged = reply !== null && reply !== 0 && !(reply instanceof Error);
    if (command !== undefined && hasChanged) this.writes.push(command);
  }
}
