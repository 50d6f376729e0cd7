/** Turns the simulated restarts of one deployment into its findings and its table of restarts. */
import { firstOfEachCause } from '../../analysis/resilience/restarts/analyzeRestarts.ts';
import { REMEDIES } from '../../analysis/resilience/restarts/findRestartFix.ts';
import { missingFiles } from '../../analysis/resilience/restarts/restartCause.ts';
import { must } from '../../base/assert.ts';
import { SECOND_US } from '../../base/timeUnits.ts';
import { lineOf, type Member } from '../../twin/deployment/assemble/Member.ts';
import type { Place } from '../../twin/shell/Origins.ts';
import type { T } from '../../i18n/translate.ts';
import type {
  FailedRestart,
  Restart,
  RestartCause,
  RestartResult,
} from '../../protocol/RestartReport.ts';
import { formatOutage } from '../../sentences/safety/resilienceWords.ts';
import {
  describeRemedies,
  describeRestart,
  describeRestartCause,
  describeRestartEffect,
  subjectOf,
} from '../../sentences/safety/restartWords.ts';
import type { Finding, TestedRestart } from './CheckReport.ts';
import { findingOf, type Words } from './findings.ts';
import type { Editing } from './TwinCheck.ts';

export class RestartCheck {
  readonly #results: readonly RestartResult[];
  readonly #editing: Editing;
  readonly #t: T;

  /** @param results empty if the twin is too large, or is not in a state to be restarted */
  constructor(results: readonly RestartResult[], editing: Editing, t: T) {
    this.#results = results;
    this.#editing = editing;
    this.#t = t;
  }

  /** @param limitUs the longest outage that passes, or null */
  async findings(limitUs: number | null): Promise<readonly Finding[]> {
    if (this.#results.length === 0) return this.#unsimulated();
    const found: Finding[] = [];
    for (const result of firstOfEachCause(this.#results)) found.push(await this.#harmful(result));
    return [...found, ...this.#slow(limitUs), ...this.#unfinished()];
  }

  get restarts(): readonly TestedRestart[] {
    const { read, open } = this.#editing.deployed;
    return this.#results.map((result) => {
      const { kind, verdict, nodes, outageUs, lost, atRisk } = result;
      const isKnown = verdict !== 'unknown';
      return {
        deployment: read.deployment.name,
        kind,
        title: describeRestart(result, open.nameOf, this.#t),
        nodes: nodes.map((node) => open.twin.setup.processes[node]?.name ?? ''),
        verdict,
        downtimeSeconds: isKnown && isServed(result) ? outageUs / SECOND_US : null,
        lostWrites: isKnown ? lost : null,
        writesAtRisk: isKnown ? atRisk : null,
      };
    });
  }

  #describe(result: RestartResult): string {
    const { nameOf } = this.#editing.deployed.open;
    return `${describeRestart(result, nameOf, this.#t)}: ${describeRestartEffect(result, nameOf, this.#t)}`;
  }

  async #harmful(result: FailedRestart): Promise<Finding> {
    const others = this.#results.filter((one) => one !== result && one.cause === result.cause);
    const tested = `${describeRemedies(result.fix, this.#t)} ${this.#t('safety.restartFixTested')}`;
    return this.#ofCause(result.cause, result, subjectOf(result), {
      detail:
        `${this.#describe(result)} ${others.length > 0 ? `Other restarts with this cause: ${others.length}.` : ''}`.trim(),
      fix: result.fix.length === 0 ? '' : tested,
      ...(await this.#editing.fixer.forRestart(result)),
    });
  }

  /** A master that empties its replicas after a crash is an error. Every other cause is a warning. */
  #ofCause(cause: RestartCause, { kind }: Restart, node: number, words: Partial<Words>): Finding {
    const { members, read } = this.#editing.deployed;
    const member = must(members[node], 'each node of the twin has a member');
    const { name } = member.workload;
    const isError = cause === 'noPersistence' && kind === 'crash' && this.#hasReplicas(node);
    const site = { deployment: read.deployment.name, ...this.#placeOf(cause, member) };
    const title = describeRestartCause(cause, name, this.#t);
    return findingOf(cause, name, site, {
      severity: isError ? 'error' : 'warning',
      title,
      ...words,
    });
  }

  #hasReplicas(node: number): boolean {
    const { shards } = this.#editing.deployed.open.layout;
    return shards.some(({ master, replicas }) => master === node && replicas.length > 0);
  }

  #placeOf(cause: RestartCause, member: Member): Place {
    const { process, workload } = member;
    const lines = this.#editing.deployed.read.chosen.get(member) ?? [];
    const [remedy] = REMEDIES[cause];
    if (remedy === 'volume') return process.storage?.at ?? workload.at;
    const line =
      remedy === 'appendOnly' ? (lineOf(lines, 'appendonly') ?? lineOf(lines, 'save')) : undefined;
    return line?.at ?? process.at;
  }

  /** Without a simulation, the settings still show which master may empty its replicas or leave its cluster. */
  #unsimulated(): readonly Finding[] {
    const { run, opened, restarts, layout } = this.#editing.deployed.open;
    const firsts = new Map<RestartCause, Restart>();
    for (const restart of restarts.filter(({ isContainer }) => !isContainer)) {
      const [node = 0] = restart.nodes;
      const isGuessed = run.setup.processes[node]?.guessed?.includes('files');
      const matters = !isGuessed && (layout.isCluster || this.#hasReplicas(node));
      const cause = matters ? missingFiles(run.setup, opened, restart) : null;
      if (cause !== null && cause !== 'oldSnapshot' && !firsts.has(cause))
        firsts.set(cause, restart);
    }
    return [...firsts].map(([cause, restart]) =>
      this.#ofCause(cause, restart, restart.nodes[0] ?? 0, {
        detail: 'This follows from the settings, and was not simulated.',
        fix: `${describeRemedies(REMEDIES[cause], this.#t)} ${this.#t('safety.fixUntested')}`,
      }),
    );
  }

  #slow(limitUs: number | null): readonly Finding[] {
    const [worst] = this.#results
      .filter((one) => one.verdict !== 'unknown' && isServed(one))
      .toSorted((a, b) => b.outageUs - a.outageUs);
    if (limitUs === null || worst === undefined || worst.outageUs <= limitUs) return [];
    return this.#ofDeployment('maxOutage', {
      severity: 'error',
      title: `A restart stops writes for ${formatOutage(worst.outageUs)}, which is longer than --max-outage (${formatOutage(limitUs)}).`,
      detail: this.#describe(worst),
    });
  }

  /** A part of the files that was not understood already has a finding of its own. */
  #unfinished(): readonly Finding[] {
    const first = this.#results.find(
      (one) => one.verdict === 'unknown' && one.guessed.length === 0,
    );
    if (first === undefined) return [];
    return this.#ofDeployment('unknownRestart', {
      severity: 'warning',
      title: this.#describe(first),
    });
  }

  #ofDeployment(code: string, words: Words): readonly Finding[] {
    const { name, at } = this.#editing.deployed.read.deployment;
    return [findingOf(code, name, { deployment: name, ...at }, words)];
  }
}

function isServed({ harms }: RestartResult): boolean {
  return harms.every(({ kind }) => kind !== 'unserved');
}
