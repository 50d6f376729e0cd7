/** What people kept of released versions: links and files with the facts that their page showed, beside each other. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SavedRunDatabase } from '../e2e/savedRuns.ts';
import type { ShownFacts, ShownSettings } from './shown.ts';

export interface KeptRun {
  /** `49606f0/links/minority`. */
  readonly name: string;
  readonly link: string;
  /** Of the released engine; another state has another one. */
  readonly hash: string;
  readonly facts: ShownFacts;
}

/** Traffic, and its replay as a link. */
export interface KeptFile extends KeptRun {
  readonly text: string;
  /** What the form said of it: `200 commands of 3 clients over 3.98 s (MONITOR)`. */
  readonly read: string;
}

export interface KeptSettings {
  readonly release: string;
  readonly storage: Readonly<Record<string, string>>;
  readonly shown: ShownSettings;
}

/** A question as the page saved it, and as the part of its link behind `#`. */
export interface KeptQuestion {
  readonly name: string;
  readonly file: string;
  readonly link: string;
}

/** IndexedDB and localStorage after two saved runs, one finished lesson and one unfinished lesson. */
export interface KeptBrowser {
  readonly database: SavedRunDatabase;
  readonly storage: Readonly<Record<string, string>>;
}

/**
 * Corrected figures. The released ledger left out what was typed at a console, and took the QUEUED of a recorded
 * transaction for an acknowledgement, also where none was ever executed. Its clients that were to read from replicas
 * found none until a connection of theirs broke. `appendonly yes`, as
 * in ownCluster, changed nothing: now writes wait for the disk.
 */
const COUNTED_SINCE: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  '49606f0/links/oddBytes': { acknowledged: '3331' },
  '49606f0/links/ownCluster': {
    acknowledged: '6822',
    'stale reads': '14',
  },
  '49606f0/files/commands': { acknowledged: '739' },
};

/** The other rows of released pages showed how far replication had come, and have no counterpart today. */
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

export const KEPT_BROWSER: KeptBrowser = JSON.parse(readKept('91b1794d/browser.json'));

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
  return { ...run, facts: { ...run.facts, ledger } };
}

export function readKept(path: string): string {
  return readFileSync(join(FOLDER, path), 'utf8');
}
