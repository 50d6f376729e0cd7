/** Links and files saved by released versions, each with the values that the page displayed. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatInteger } from '../../src/model/base/formatQuantity.ts';
import type { Both } from '../../src/model/protocol/RunPair.ts';
import type { SavedRunDatabase } from '../e2e/savedRuns.ts';
import type { ShownFacts, ShownSettings } from './shown.ts';

export interface KeptRun {
  /** For example `49606f0/links/minority`. */
  readonly name: string;
  readonly link: string;
  readonly facts: ShownFacts;
  /** The run's `historyOf` and `resultsOf` in the released engine, since 21bfdf26. */
  readonly history?: readonly string[];
  /** The counts in the link that the present engine does not reproduce. */
  readonly changedCounts?: Readonly<Record<'acked' | 'lost', number>>;
  /** The present state hash, if an engine after 59d4e79bb has changed the history. */
  readonly changedHash?: string;
}

export interface KeptLab
  extends Required<Pick<KeptRun, 'name' | 'link' | 'history'>>, Pick<KeptRun, 'changedHash'> {
  /** The run's `outputsOf` in the released engine. */
  readonly outputs: Readonly<Record<number, string>>;
  /** A part of the first terminal's recorded output, and what the present engine prints instead. */
  readonly changedOutput?: readonly [recorded: RegExp, present: string];
}

export interface KeptCompare {
  readonly link: string;
  /** The cells of the table's Detection row. */
  readonly detection: readonly string[];
  /** The link and the history of each run after *Open alone*. */
  readonly runs: Both<Pick<KeptRun, 'link' | 'history'>>;
}

/** A traffic file and a link to its replay. */
export interface KeptFile extends KeptRun {
  readonly text: string;
  /**
   * The form's description of the file, such as `200 commands of 3 clients over 3.98 s (MONITOR)`.
   */
  readonly read: string;
}

export interface KeptSettings {
  readonly release: string;
  readonly storage: Readonly<Record<string, string>>;
  readonly shown: ShownSettings;
}

/** A question as the page saved it, and as the fragment of its link. */
export interface KeptQuestion {
  readonly name: string;
  readonly file: string;
  readonly link: string;
}

/** IndexedDB and localStorage after two saved runs, one finished lesson and one unfinished lesson. */
export interface KeptBrowser {
  readonly release: string;
  readonly engineVersion: number;
  readonly database: SavedRunDatabase;
  readonly storage: Readonly<Record<string, string>>;
}

/**
 * Values that have been corrected since the release. The released ledger omitted console commands,
 * and counted QUEUED in a recorded transaction as an acknowledgement even if the transaction never
 * ran. Clients that should read from replicas found none until one of their connections broke.
 * `appendonly yes`, as in ownCluster, had no effect, whereas writes now wait for the disk.
 * Under Sentinel, Promote did not pause the writes, and lost those that the old master accepted.
 * An application asked for its masters and replicas at other times, and sent WAIT to the master of its last write.
 * A TCP reset reached its peer at once, ahead of the data that was in flight.
 */
const COUNTED_SINCE: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  '49606f0/links/oddBytes': { acknowledged: '3331' },
  '49606f0/links/ownCluster': {
    acknowledged: '6822',
    'stale reads': '14',
  },
  '49606f0/links/restartsWithoutFiles': { acknowledged: formatInteger(17_528) },
  '49606f0/files/commands': { acknowledged: '739' },
  'effdfecd8/links/sentinelPromotion': { acknowledged: '846', lost: '0', 'stale reads': '0' },
  'effdfecd8/links/ownProgram': { acknowledged: '148' },
  'effdfecd8/links/saleProgram': { acknowledged: '96' },
  '2683ac6fd/links/streamWorkers': { acknowledged: '238' },
};

/** The present history of each run that one of those corrections has changed. */
const REPLAYED_SINCE: Readonly<
  Record<
    string,
    Pick<KeptRun, 'history' | 'changedCounts' | 'changedHash'> & Pick<KeptLab, 'changedOutput'>
  >
> = {
  // Since engine 12, a power cut discards the packets that the machine had not sent.
  '49606f0/links/powerCuts': { changedHash: 'a1ef4cbea75bbc33' },
  'ae07a300e/links/powerCycle': {
    history: [
      '8024310 node.pfail 0',
      '8030802 node.pfail 5',
      '8073304 node.pfail 4',
      '8982933 node.pfail 3',
      '9011367 node.pfail 2',
      '9012097 node.fail 2',
      '9012435 node.fail 3',
      '9012459 node.fail 4',
      '9012468 node.fail 5',
      '9012509 node.fail 0',
      '9986209 failover.started 4',
      '9987831 failover.won 4',
      '9987831 role.master 4',
    ],
    changedHash: '538ed2aba37bc843',
  },
  // Engine 11 closes the open slot without `redis-cli --cluster fix`, which takes 7 ms less.
  // Since engine 12, the state also holds the script's check for keys outside database 0.
  'effdfecd8/links/stoppedOperation': {
    history: ['5250982 role.replica 7', '12232235 addShard stopped'],
    changedHash: '94df489ec9e068b1',
  },
  'effdfecd8/links/sentinelPromotion': {
    history: [
      '11470265 role.master 2',
      '12321942 role.replica 1',
      '12493754 role.replica 0',
      '22580278 promote done',
    ],
    changedCounts: { acked: 846, lost: 0 },
  },
  '21bfdf26/compare': {
    history: [
      '7134633 node.pfail 5',
      '7174762 node.pfail 4',
      '7182581 node.pfail 3',
      '7204197 node.pfail 2',
      '7225114 node.pfail 1',
      '8009915 node.fail 1',
      '8010280 node.fail 2',
      '8010288 node.fail 4',
      '8010290 node.fail 5',
      '8010404 node.fail 3',
      '8010404 failover.started 3',
      '8052500 failover.won 3',
      '8052500 role.master 3',
    ],
  },
  // The shell now does slightly different work for the same lines, which moves the failover by 1 ms.
  '2683ac6fd/labs/sentinelServices': {
    history: ['37250546 role.master 4', '38139501 role.replica 2', '55291495 role.replica 0'],
    changedHash: 'd2963487dd346b0b',
  },
  // The containers of engine 9 now store the same settings as all others, such as `hasInit`.
  '3fe07cd7a/labs/clusterOfNewImages': { changedHash: '3fb07e37ef7d6780' },
  '3fe07cd7a/labs/recreatedServices': { changedHash: '07f1b661849df8e0' },
  '3fe07cd7a/labs/sentinelProject': { changedHash: 'fce9d1647d256164' },
  // A running container keeps a mounted file that `sed -i` replaces, and `rm -f` accepts a missing container.
  '3fe07cd7a/labs/signalsAndMounts': {
    changedHash: '4dbda60a8f952c6d',
    changedOutput: [/900(?<between>\n.*missing\n)1/, '500$<between>0'],
  },
  '2683ac6fd/links/streamWorkers': {
    history: ['79 succeeded, 0 failed, 0 violations'],
    changedCounts: { acked: 238, lost: 0 },
  },
  // Since engine 12, the state of these three records which instance of the clients had an outage.
  '2683ac6fd/links/queueWorkers': { changedHash: 'ca3e3918e78c4e21' },
  'effdfecd8/links/clientInstances': { changedHash: '38c4dd174aa98ae3' },
  'effdfecd8/links/lockProgram': {
    changedHash: '7d344e84646ed77b',
    history: [
      '7016159 node.pfail 0',
      '7022572 node.pfail 5',
      '7163582 node.pfail 4',
      '7206038 node.pfail 1',
      '7968863 node.fail 4',
      '7969208 node.fail 0',
      '7969240 node.fail 3',
      '7969354 node.fail 5',
      '7969431 node.fail 1',
      '8835649 failover.started 5',
      '8837234 failover.won 5',
      '8837234 role.master 5',
      '39 succeeded, 5 failed, 0 violations',
    ],
  },
  'effdfecd8/links/ownProgram': {
    history: ['45 succeeded, 4 failed, 0 violations'],
    changedCounts: { acked: 148, lost: 0 },
  },
  'effdfecd8/links/saleProgram': {
    history: [
      '8367115 role.master 1',
      '9262036 role.replica 2',
      '95 succeeded, 31 failed, 4 violations',
    ],
    changedCounts: { acked: 96, lost: 4 },
  },
};

/**
 * The ledger rows that are compared. The other rows of released pages showed replication progress,
 * and have no counterpart today.
 */
const COMPARED_ROWS: readonly string[] = ['acknowledged', 'lost', 'stale reads'];

const FOLDER = import.meta.dirname;
const RELEASES: readonly string[] = readdirSync(FOLDER, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map((entry) => entry.name);

export const KEPT_FILES: readonly KeptFile[] = RELEASES.flatMap((release) =>
  readRuns(release, 'files').map((run) => ({
    ...(run as Omit<KeptFile, 'text'>),
    text: readKept(`${run.name}.txt`),
  })),
);

export const KEPT_RUNS: readonly KeptRun[] = [
  ...RELEASES.flatMap((release) => readRuns(release, 'links')),
  ...KEPT_FILES,
];

export const KEPT_LABS: readonly KeptLab[] = RELEASES.flatMap((release) =>
  namesIn(`${release}/labs`).map((name) => ({
    name,
    ...JSON.parse(readKept(`${name}.json`)),
    ...REPLAYED_SINCE[name],
  })),
);

export const KEPT_SETTINGS: readonly KeptSettings[] = RELEASES.filter((release) =>
  existsSync(join(FOLDER, release, 'settings.json')),
).map((release) => ({ release, ...JSON.parse(readKept(`${release}/settings.json`)) }));

export const KEPT_QUESTIONS: readonly KeptQuestion[] = RELEASES.flatMap((release) =>
  namesIn(`${release}/questions`).map((name) => ({
    name,
    file: readKept(`${name}.json`),
    link: readKept(`${name}.link.txt`).trim(),
  })),
);

export const KEPT_BROWSER: KeptBrowser = readBrowser('91b1794d', 3);
export const KEPT_BROWSERS: readonly KeptBrowser[] = [
  KEPT_BROWSER,
  readBrowser('21bfdf26', 4),
  readBrowser('9998e34e', 6),
  readBrowser('effdfecd8', 7),
  readBrowser('2683ac6fd', 8),
  readBrowser('59d4e79bb', 10),
];

const RELEASED_COMPARE: KeptCompare = JSON.parse(readKept('21bfdf26/compare.json'));
export const KEPT_COMPARE: KeptCompare = {
  ...RELEASED_COMPARE,
  detection: ['2017 ms', '2135 ms', '+118 ms'],
  runs: [
    RELEASED_COMPARE.runs[0],
    { ...RELEASED_COMPARE.runs[1], ...REPLAYED_SINCE['21bfdf26/compare'] },
  ],
};

function readBrowser(release: string, engineVersion: number): KeptBrowser {
  return { release, engineVersion, ...JSON.parse(readKept(`${release}/browser.json`)) };
}

function readRuns(release: string, folder: string): readonly KeptRun[] {
  return namesIn(`${release}/${folder}`).map((name) => ({
    name,
    ...corrected(name, JSON.parse(readKept(`${name}.json`))),
  }));
}

/** Paths of the JSON files in a folder, without the extension. A release need not have every folder. */
function namesIn(folder: string): readonly string[] {
  const files = existsSync(join(FOLDER, folder)) ? readdirSync(join(FOLDER, folder)) : [];
  return files
    .filter((file) => file.endsWith('.json'))
    .map((file) => `${folder}/${file.replace('.json', '')}`);
}

function corrected(name: string, run: Omit<KeptRun, 'name'>): Omit<KeptRun, 'name'> {
  const rows = Object.entries({ ...run.facts.ledger, ...COUNTED_SINCE[name] });
  const ledger = Object.fromEntries(rows.filter(([row]) => COMPARED_ROWS.includes(row)));
  return { ...run, ...REPLAYED_SINCE[name], facts: { ...run.facts, ledger } };
}

export function readKept(path: string): string {
  return readFileSync(join(FOLDER, path), 'utf8');
}
