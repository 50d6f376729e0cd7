/** Checks one deployment, and turns the results into its findings and its table of failures. */
import { untestedFix } from '../../analysis/resilience/findFix.ts';
import { SECOND_US } from '../../base/timeUnits.ts';
import { machineOf } from '../../twin/deployment/assemble/machines.ts';
import { lineOf } from '../../twin/deployment/assemble/Member.ts';
import type { Place } from '../../twin/shell/Origins.ts';
import type { T } from '../../i18n/translate.ts';
import type { FailureDomain, Fix } from '../../protocol/ResilienceReport.ts';
import { describeNodes } from '../../sentences/diagnosis/diagnosisWords.ts';
import {
  describeFix,
  describeRisk,
  describeRow,
  describeVerdict,
  formatOutage,
} from '../../sentences/safety/resilienceWords.ts';
import type { Failure, Finding } from './CheckReport.ts';
import type { Deployed } from './Deployed.ts';
import type { FileFixer } from './FileFixer.ts';
import { findingOf, type Site, type Words } from './findings.ts';
import type { OpenTwin } from './OpenTwin.ts';
import { causesOf, describeCause, describeEffect, joinedFix, type Cause } from './singlePoints.ts';
import type { Tested } from './testTwin.ts';

/** The files that create a deployment, and the means to test edits of them. */
export interface Editing {
  readonly deployed: Deployed;
  readonly fixer: FileFixer;
}

const ONE_HOST_FIX =
  'Run the servers on separate machines, with Swarm, Kubernetes or a Compose file for each machine. If one machine is intended, accept this finding.';

const PINNED_FIX =
  'Do not pin the instances to one machine, and add a required rule that keeps them apart.';
/** Sentinel needs these commands for a failover. */
const RENAMED =
  'rename-command\\s+(?:replicaof|slaveof|multi|exec|info|ping|publish|subscribe|config|client)';

export class TwinCheck {
  readonly #open: OpenTwin;
  readonly #tested: Tested;
  readonly #site: Site & { readonly deployment: string };
  readonly #editing: Editing | null;
  readonly #t: T;
  readonly #causes: readonly Cause[];

  constructor(
    open: OpenTwin,
    tested: Tested,
    site: Site & { readonly deployment: string },
    editing: Editing | null,
    t: T,
  ) {
    this.#open = open;
    this.#tested = tested;
    this.#site = site;
    this.#editing = editing;
    this.#t = t;
    this.#causes = causesOf(
      tested.report,
      (failure) => editing?.deployed.isOnePod(failure) ?? failure.place.kind === 'node',
    );
  }

  /** @param limitUs the longest outage that passes, or null */
  async findings(limitUs: number | null): Promise<readonly Finding[]> {
    // In files, a risk that the twin shows now is the reason for a single point of failure, and no further finding.
    const isMerged = this.#editing !== null && this.#causes.some(({ isSingle }) => isSingle);
    const found = (await this.#currentProblems()).filter(
      ({ severity }) => !isMerged || severity === 'error',
    );
    for (const cause of this.#causes) found.push(await this.#singlePoint(cause));
    const isSound = this.#tested.report.isServed && this.#causes.length === 0;
    return [
      ...found,
      ...(isSound ? await this.#placement() : []),
      ...(await this.#slow(limitUs)),
      ...this.#quorumOfAll(),
      ...this.#undecided(),
    ];
  }

  get verdict(): string {
    const [first] = this.#causes;
    return first
      ? this.#describe(first).title
      : describeVerdict(this.#tested.report, this.#open.nameOf, this.#t);
  }

  get failures(): readonly Failure[] {
    const { risks, counted } = this.#tested.report;
    return [...risks, ...counted]
      .toSorted((a, b) => b.unserved - a.unserved)
      .map((failure) => {
        const { place, unserved } = failure;
        const risk = risks.find((one) => one === failure);
        const isBack = risk !== undefined && unserved === 0 && risk.servedAfterUs >= 0;
        return {
          deployment: this.#site.deployment,
          kind: place.kind,
          title: this.#row(place),
          nodes: place.nodes.map((node) => this.#open.twin.setup.processes[node]?.name ?? ''),
          isSinglePoint: unserved > 0,
          isSimulated: risk !== undefined,
          downtimeSeconds: isBack ? risk.outageUs / SECOND_US : null,
          lostWrites: risk?.newlyLost ?? null,
          writesAtRisk: risk?.newlyAtRisk ?? null,
        };
      });
  }

  #finding(code: string, words: Words, at?: Place, subject = this.#site.deployment): Finding {
    return findingOf(code, subject, { ...this.#site, ...at }, words);
  }

  /** The twin's addresses are in none of the files, so a machine has the name that the files give it. */
  #machineName({ kind, name, nodes }: FailureDomain): string {
    const member = kind === 'machine' ? this.#editing?.deployed.members[nodes[0] ?? 0] : undefined;
    if (member === undefined) return name;
    const [, type, pod] = /^(docker|host|pod):(.*)$/s.exec(machineOf(member)) ?? [];
    return type === undefined
      ? machineOf(member)
      : type === 'pod'
        ? `the machine of ${pod}`
        : type === 'docker'
          ? 'the Docker host'
          : 'one machine';
  }

  #row(place: FailureDomain): string {
    return describeRow({ ...place, name: this.#machineName(place) }, this.#open.nameOf, this.#t);
  }

  #describe(cause: Cause): Words {
    return describeCause(
      cause,
      this.#tested.report.masters,
      this.#open.nameOf,
      this.#t,
      this.#machineName(cause.failures[0].place),
    );
  }

  #lineOf(directive: string): Place | undefined {
    return [...(this.#editing?.deployed.read.chosen.values() ?? [])]
      .map((lines) => lineOf(lines, directive))
      .find(Boolean)?.at;
  }

  async #currentProblems(): Promise<readonly Finding[]> {
    const { now, report } = this.#tested;
    const isExplained = report.isServed || now.causes.some(({ severity }) => severity === 'error');
    const causes = isExplained
      ? now.causes
      : [
          { code: 'writesFail', severity: 'error', title: now.state, detail: '', fix: '' } as const,
          ...now.causes,
        ];
    const found: Finding[] = [];
    for (const { code, ...words } of causes) {
      const directive = /min-replicas-to-write|masterauth|auth-pass|requirepass/.exec(
        `${words.title} ${words.fix}`,
      )?.[0];
      const fix =
        directive === 'min-replicas-to-write'
          ? await this.#editing?.fixer.forRejectedWrites()
          : null;
      found.push(
        this.#finding(
          code,
          { ...words, ...fix },
          directive === undefined ? undefined : this.#lineOf(`(?:sentinel )?${directive}`),
        ),
      );
    }
    return found;
  }

  async #singlePoint(cause: Cause): Promise<Finding> {
    const { code, isSingle, failures } = cause;
    const { place } = failures[0];
    const words = this.#describe(cause);
    const fixOf = (fix: Fix | null): string =>
      fix === null ? '' : describeFix(fix, this.#open.nameOf, this.#t);
    if (this.#editing === null)
      return this.#finding(
        code,
        { ...words, fix: fixOf(joinedFix(failures.map(({ fix }) => fix))) },
        undefined,
        isSingle ? undefined : place.name,
      );
    const member = this.#editing.deployed.members[place.nodes[0] ?? 0];
    const advice = fixOf(joinedFix(failures.map((one) => untestedFix(this.#open.layout, one))));
    if (isSingle)
      return this.#finding(
        code,
        {
          ...words,
          ...(code === 'singlePoint' ? this.#reasonOf(words) : { fix: advice }),
          ...(await this.#editing.fixer.forPods()),
        },
        member?.workload.at,
      );
    const machine = member === undefined || place.kind === 'site' ? place.name : machineOf(member);
    const isUnnamed = /^(?:docker|host):/.test(machine);
    const subject = isUnnamed ? undefined : `${this.#site.deployment}/${machine}`;
    return this.#finding(
      code,
      {
        ...words,
        fix: isUnnamed
          ? ONE_HOST_FIX
          : member?.workload.placement.pinnedAt && place.kind === 'machine'
            ? PINNED_FIX
            : advice,
      },
      member?.workload.placement.pinnedAt ?? member?.workload.at,
      subject,
    );
  }

  /** Explains a failure after which enough nodes remain, although writes do not resume. */
  #reasonOf({ detail = '' }: Words): Partial<Words> {
    const renamed = this.#lineOf(RENAMED);
    const reasons = this.#tested.now.causes.map(({ title }) => title);
    if (renamed)
      reasons.push(
        `rename-command at ${renamed.file}:${renamed.line} hides a command that Sentinel uses.`,
      );
    const fix =
      this.#tested.now.causes[0]?.fix ??
      (renamed ? 'Remove that line, or add a matching sentinel rename-command.' : '');
    return { detail: [...reasons, detail].join(' '), fix };
  }

  /** Tests the worst placement that the files allow. A zone counts only if they mention zones. */
  async #placement(): Promise<readonly Finding[]> {
    const { deployed, fixer } = this.#editing ?? {};
    const placements = [...new Set(deployed?.members.map(({ workload }) => workload.placement))];
    for (const topology of placements.some(({ hasZones }) => hasZones)
      ? (['machine', 'zone'] as const)
      : (['machine'] as const)) {
      const counted = deployed?.worstPlacement(topology);
      const failure = counted && (this.#open.simulate(counted) ?? counted);
      if (failure === undefined || failure.unserved === 0) continue;
      const pods = new Map(
        failure.place.nodes.toReversed().map((node) => [deployed?.members[node]?.pod, node]),
      );
      const names = describeNodes(
        [...pods.values()].toSorted((a, b) => a - b),
        this.#open.nameOf,
        this.#t,
      );
      const key = placements.map((one) => one.key).find((one) => one !== null);
      const reason =
        topology === 'machine' && key
          ? `, because ${key.path} does not require them to be apart`
          : '';
      const words = {
        severity: 'warning',
        title: `${names} may all run ${topology === 'zone' ? 'in one zone' : 'on one machine'}${reason}. If it fails, writes stop.`,
        detail: describeEffect(failure, this.#open.nameOf, this.#t),
        fix: `Add a required rule that keeps the instances ${topology === 'zone' ? 'in different zones' : 'on different machines'}, and check that it selects them.`,
        ...(await fixer?.forPlacement(topology)),
      } as const;
      return [this.#finding(topology === 'zone' ? 'sharedZone' : 'sharedMachine', words, key?.at)];
    }
    return [];
  }

  async #slow(limitUs: number | null): Promise<readonly Finding[]> {
    const { risks, counted } = this.#tested.report;
    if (limitUs === null) return [];
    const limit = `--max-outage (${formatOutage(limitUs)})`;
    if (risks.length === 0 && counted.length > 0)
      return [
        this.#finding('unknownOutage', {
          severity: 'error',
          title: `The deployment is too large to simulate, so ${limit} could not be checked.`,
        }),
      ];
    const worst = risks
      .filter(({ unserved }) => unserved === 0)
      .toSorted((a, b) => b.outageUs - a.outageUs)[0];
    if (worst === undefined || worst.outageUs <= limitUs) return [];
    const directive = this.#open.layout.isCluster
      ? 'cluster-node-timeout'
      : 'down-after-milliseconds';
    const words = {
      severity: 'error',
      title: `Writes fail for ${formatOutage(worst.outageUs)}, which is longer than ${limit}.`,
      detail: `The failure is: ${this.#row(worst.place)}.`,
      fix: `Lower ${directive}.`,
      ...(await this.#editing?.fixer.forOutage(worst, limitUs)),
    } as const;
    return [this.#finding('maxOutage', words, this.#lineOf(`(?:sentinel )?${directive}`))];
  }

  /** No single failure shows this risk, unless a Sentinel shares the master's machine. */
  #quorumOfAll(): readonly Finding[] {
    const isExplained =
      this.#causes.some(({ isSingle }) => isSingle) ||
      (this.#editing === null && this.#causes.length > 0);
    const { sentinels = [] } =
      this.#open.layout.shards.find((shard) =>
        shard.sentinels.some((one) => one.quorum >= one.known),
      ) ?? {};
    if (isExplained || sentinels.length === 0) return [];
    const words = {
      severity: 'warning',
      title: `The quorum is ${sentinels[0]?.quorum} of ${sentinels[0]?.known} Sentinels, so there is no failover while any Sentinel is down.`,
      fix: 'Run at least 3 Sentinels, and set the quorum to a majority of them.',
    } as const;
    return [this.#finding('quorumOfAll', words, this.#lineOf('sentinel monitor'))];
  }

  #undecided(): readonly Finding[] {
    const { risks, untried } = this.#tested.report;
    const [first, ...others] = risks.filter(
      ({ unserved, servedAfterUs }) => unserved === 0 && servedAfterUs < 0,
    );
    const detail = others.length === 0 ? '' : `So do ${others.length} other failures.`;
    const unrecovered =
      first &&
      ({
        severity: 'warning',
        title: `${this.#row(first.place)}: ${describeRisk(first, this.#t)}`,
        detail,
      } as const);
    const untested = {
      severity: 'warning',
      title: `Some failures (${untried}) have no verdict.`,
      detail:
        'The deployment is too large to simulate each failure, and counting its nodes is not reliable while a node is down, a replica is syncing or a slot has no owner.',
    } as const;
    return [
      ...(unrecovered ? [this.#finding('clientErrors', unrecovered)] : []),
      ...(untried > 0 ? [this.#finding('unknownFailures', untested)] : []),
    ];
  }
}
