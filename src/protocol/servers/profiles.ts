/**
 * A profile describes one simulated server as plain data. Code asks a profile for a rule, and never
 * for the server's name or version.
 */
import { CLUSTER_RULES } from './clusterRules.table.ts';
import { DATA_RULES } from './dataRules.table.ts';
import { rowsInRelease, type Release } from './releases.ts';
import { REPLICATION_RULES } from './replicationRules.table.ts';
import { DEFAULT_SERVER, SERVER_LABELS, SERVER_NAMES, type ServerName } from './serverNames.ts';
import { SURFACE_RULES } from './surfaceRules.table.ts';

export const RULES = { ...CLUSTER_RULES, ...REPLICATION_RULES, ...DATA_RULES, ...SURFACE_RULES };

export type Rule = keyof typeof RULES;
export type Rules = Readonly<Record<Rule, boolean>>;

/** The words that differ between the servers' log lines and errors. */
export interface ServerWords {
  readonly master: string;
  readonly Master: string;
  readonly MASTER: string;
}

/** `version` is the exact version that the profile was compared with. */
export interface ServerProfile extends Release {
  readonly name: ServerName;
  /** The profile's position in `PROFILES`. */
  readonly index: number;
  /** The name that users see, such as `Valkey 9.1`. */
  readonly label: string;
  readonly rules: Rules;
  /** The directives whose defaults differ from those of Redis 7.0. */
  readonly defaults: Readonly<Record<string, string>>;
  readonly words: ServerWords;
}

const MASTER: ServerWords = { master: 'master', Master: 'Master', MASTER: 'MASTER' };
const PRIMARY: ServerWords = { master: 'primary', Master: 'Primary', MASTER: 'PRIMARY' };

type Row = Pick<ServerProfile, 'product' | 'version' | 'defaults' | 'words'>;

const ROWS: Readonly<Record<ServerName, Row>> = {
  'redis-7.0': { product: 'Redis', version: '7.0.15', defaults: {}, words: MASTER },
  'redis-8.8': { product: 'Redis', version: '8.8.0', defaults: {}, words: MASTER },
  'valkey-9.1': {
    product: 'Valkey',
    version: '9.1.0',
    defaults: {
      'repl-backlog-size': '10485760',
      'lazyfree-lazy-eviction': 'yes',
      'lazyfree-lazy-expire': 'yes',
      'lazyfree-lazy-server-del': 'yes',
      'lazyfree-lazy-user-del': 'yes',
      'lazyfree-lazy-user-flush': 'yes',
      'replica-lazy-flush': 'yes',
      'syslog-ident': 'valkey',
    },
    words: PRIMARY,
  },
};

/** @throws Error if the tables were not reviewed for the release, or leave a rule undecided */
export function rulesInRelease(release: Release): Rules {
  const followed = new Map(rowsInRelease(Object.entries(RULES), release, (row) => row));
  return Object.fromEntries(Object.keys(RULES).map((rule) => [rule, followed.has(rule)])) as Rules;
}

export const PROFILES: readonly ServerProfile[] = SERVER_NAMES.map((name, index) => {
  const row = ROWS[name];
  return { name, index, label: SERVER_LABELS[name], rules: rulesInRelease(row), ...row };
});

export function profileNamed(name: ServerName = DEFAULT_SERVER): ServerProfile {
  return PROFILES[SERVER_NAMES.indexOf(name)] as ServerProfile;
}
