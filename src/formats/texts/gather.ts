/** Sums up all texts of one deployment: a sentinel.conf and a redis.conf hold together, in whatever order they come. */
import type { NodeLine } from './clusterNodes/NodeLine.ts';
import { withOffsets, type ToldStream } from './clusterNodes/withOffsets.ts';
import type { ConfFile } from './readRedisConf.ts';
import type { Counts, Fact, KindName, TextReading } from './TextReading.ts';

export interface Gathered {
  /** Settings of the servers; where files differ, the last one holds. */
  readonly settings: readonly NamedConf[];
  /** The masters that Sentinels watch. */
  readonly watched: NamedConf | null;
  /** Somebody's own cluster. */
  readonly nodes: readonly NodeLine[] | null;
  /** An offset of one of its shards, which may be told before the nodes are. */
  readonly stream: ToldStream | null;
  readonly counts: Counts | null;
  /** Commands to replay, or what should be. */
  readonly traffic: { readonly source: string; readonly text: string } | null;
  readonly sayings: readonly Saying[];
}

export interface NamedConf {
  /** Name of the file, or of the field that it was pasted into. */
  readonly source: string;
  readonly conf: ConfFile;
}

/** The page's words about a text. */
export interface Saying {
  readonly kind: KindName;
  readonly facts: readonly Fact[];
}

export const NOTHING: Gathered = {
  settings: [],
  watched: null,
  nodes: null,
  stream: null,
  counts: null,
  traffic: null,
  sayings: [],
};

/** A text that comes again from the same place replaces what it said before; parts that do not change stay the same. */
export function gather(before: Gathered, source: string, told: TextReading): Gathered {
  const { kind, confs = [], nodes, counts, facts = [], traffic } = told;
  const watched = confs.find(({ sentinels }) => sentinels !== null);
  const settings = confs.filter(({ sentinels }) => sentinels === null);
  const isEmpty = nodes === undefined && traffic === undefined && confs.length === 0;
  const sayings = before.sayings.filter((one) => one.kind !== kind && one.kind !== 'unknown');
  const saying = facts.length > 0 || (isEmpty && counts === undefined) ? [{ kind, facts }] : [];
  return {
    settings:
      settings.length === 0
        ? before.settings
        : [
            ...before.settings.filter((one) => one.source !== source),
            ...settings.map((conf) => ({ source, conf })),
          ],
    watched: watched === undefined ? before.watched : { source, conf: watched },
    nodes: nodesAfter(before, told),
    stream: told.stream ?? before.stream,
    counts: counts ?? before.counts,
    traffic: traffic === undefined ? before.traffic : { source, text: traffic },
    sayings: [...sayings, ...saying],
  };
}

function nodesAfter(before: Gathered, { nodes, stream }: TextReading): Gathered['nodes'] {
  const listed = nodes ?? before.nodes;
  if (listed === null || (nodes === undefined && stream === undefined)) return listed;
  return withOffsets(listed, before.nodes ?? [], stream ?? before.stream);
}

/** Without what came from there. */
export function withoutSource(before: Gathered, source: string): Gathered {
  const settings = before.settings.filter((one) => one.source !== source);
  return {
    ...before,
    settings: settings.length === before.settings.length ? before.settings : settings,
    watched: before.watched?.source === source ? null : before.watched,
    traffic: before.traffic?.source === source ? null : before.traffic,
  };
}

/** The settings of all files together. */
export function configOfAll(settings: readonly NamedConf[]): ConfFile['config'] {
  return Object.assign({}, ...settings.map(({ conf }) => conf.config));
}

/** Directives that not all files have alike. */
export function differencesOf(settings: readonly NamedConf[]): readonly string[] {
  const values = new Map<string, Set<string>>();
  for (const { conf } of settings)
    for (const [name, value] of Object.entries(conf.config))
      values.set(name, (values.get(name) ?? new Set()).add(value));
  return [...values].flatMap(([name, { size }]) => (size > 1 ? [name] : []));
}
