/**
 * One attempt to take a step in a random situation. Its operator takes only the precautions that the
 * step's text states, and does everything else in a random order and at a random pace.
 */
import type { DangerousStep } from '../../src/model/protocol/DangerousStep.ts';
import { below, chance, pick, type RandomSource } from '../simulation/RandomSource.ts';
import { Dataset, SLOT } from './Dataset.ts';
import { listServers } from './readState.ts';
import { HOST, MASTER_NAME, type Testbed, type TestbedSetup } from './Testbed.ts';

const PAUSES_MS = [0, 0, 100, 1_000, 5_000, 5_000, 15_000, 35_000];

export interface StepSearch {
  /** The deployments in which the step's commands exist. */
  readonly modes: readonly TestbedSetup['mode'][];
  /** The step whose text every advice of this one includes or presupposes. */
  readonly builtOn?: DangerousStep;
  /** The number of further cluster nodes, which have not joined the cluster. */
  readonly emptyNodes?: number;
  /** Makes the precondition likely. Random faults come before and after it. */
  readonly prepare?: (attempt: Attempt) => unknown;
  /** Returns the step, or null if its precondition does not hold. */
  readonly plan: (attempt: Attempt) => (() => unknown) | null;
}

export class Attempt {
  readonly bed: Testbed;
  readonly data: Dataset;
  random: RandomSource;
  /** The keys that every server of the first shard had before the first fault. */
  readonly firstKeys: readonly string[];
  /** The keys whose loss the text states. */
  readonly mayLose = new Set<string>();
  /** The keys that the step must save, even if the faults alone would lose them. */
  readonly mustKeep = new Set<string>();
  /** The nodes that never start again. */
  readonly retired = new Set<number>();
  /** The directives that the operator has added to the configuration files of stopped nodes. */
  readonly edits = new Map<number, string>();
  /** Whether the step must leave one master, even if the faults alone would not. */
  isRepair = false;
  readonly #says: (phrase: string) => boolean;

  constructor(bed: Testbed, random: RandomSource, says: (phrase: string) => boolean) {
    this.bed = bed;
    this.random = random;
    this.#says = says;
    this.data = new Dataset(bed);
    bed.settle();
    for (let round = 0; round < 3; round++) this.data.writeEverywhere('first');
    this.firstKeys = this.data.keys;
    bed.wait(1_100);
  }

  /** Whether the step's text contains these words. */
  says(phrase: string): boolean {
    return this.#says(phrase);
  }

  /** Whether the text states a condition that does not hold. */
  violates(phrase: string, holds: () => boolean): boolean {
    return this.says(phrase) && !holds();
  }

  chance(percent: number): boolean {
    return chance(this.random, percent);
  }

  pick<T>(from: readonly T[]): T | undefined {
    return from.length === 0 ? undefined : pick(this.random, from);
  }

  pickServer(fits: (node: number) => boolean): number | undefined {
    return this.pick(listServers(this.bed).filter(fits));
  }

  shuffle<T>(items: readonly T[]): readonly T[] {
    const left = [...items];
    return items.flatMap(() => left.splice(below(this.random, left.length), 1));
  }

  pause(maxMs = Infinity): void {
    this.bed.wait(Math.min(pick(this.random, PAUSES_MS), maxMs));
  }

  /** Takes the actions in a random order, with a random pause after each. */
  inAnyOrder(actions: readonly (() => unknown)[], pauseMsMax = Infinity): void {
    for (const action of this.shuffle(actions)) {
      action();
      this.pause(pauseMsMax);
    }
  }

  /** Replaces the placeholders of a command of `STEP_COMMANDS`. */
  fill(command: string, values: Readonly<Record<string, string | number>> = {}): string {
    const all: typeof values = { slot: SLOT, name: MASTER_NAME, host: HOST, ...values };
    return command.replaceAll(/<([\w-]+)>/g, (whole, name: string) => String(all[name] ?? whole));
  }

  /** Whether a server has the data. It may lack recent writes. */
  hasData(node: number): boolean {
    const held = this.data.listHeld(node);
    return this.firstKeys.every((key) => held.includes(key));
  }

  allowLoss(keys: readonly string[]): void {
    for (const key of keys) this.mayLose.add(key);
  }

  /** A text that warns of the writes that a replica has not received does not announce the loss of all data. */
  allowLossOfRecent(keys: readonly string[]): void {
    this.allowLoss(keys.filter((key) => !this.firstKeys.includes(key)));
  }

  requireKeys(keys: readonly string[]): void {
    for (const key of keys) this.mustKeep.add(key);
  }

  /** Starts a node, and makes the operator's edits a part of its configuration file. */
  start(node: number, files: 'kept' | 'dataLost' = 'kept'): void {
    const directives = this.edits.get(node);
    this.bed.give({ type: 'node.restart', node, files, ...(directives && { directives }) });
    if (!this.edits.delete(node)) return;
    this.bed.until(() => this.bed.ask(node, 'CONFIG REWRITE') === 'OK', 2_000, 20);
  }
}
