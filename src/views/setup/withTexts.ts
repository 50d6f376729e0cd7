/** The form after texts were read: what changed in them is taken into it, what was typed meanwhile stays. */
import type { NodeLine } from '../../formats/texts/clusterNodes/NodeLine.ts';
import { configOfAll, type Gathered } from '../../formats/texts/gather.ts';
import type { SentinelFile } from '../../formats/texts/sentinelConf/SentinelFile.ts';
import type { Counts } from '../../formats/texts/TextReading.ts';
import { REDIS_DEFAULTS } from './configRows.ts';
import { DOWN_AFTER_MS, FAILOVER_TIMEOUT_MS, type SetupForm } from './setupForm.ts';

export function withTexts(form: SetupForm, now: Gathered, before: Gathered): SetupForm {
  let next = form;
  if (now.settings !== before.settings && now.settings.length > 0)
    next = withSettings(next, configOfAll(now.settings));
  if (now.counts !== before.counts && now.counts !== null) next = withCounts(next, now.counts);
  if (now.nodes !== before.nodes) next = withNodes(next, now.nodes);
  if (now.watched !== before.watched)
    next = withSentinels(next, now.watched?.conf.sentinels ?? null);
  return next;
}

/**
 * Directives that a redis.conf does not name are at Redis's default, as if nodes were started with it. Whether they are
 * a cluster stays as it was unless the file says.
 */
export function withSettings(form: SetupForm, config: SetupForm['config']): SetupForm {
  const said = config['cluster-enabled'];
  const alone = form.mode === 'cluster' ? 'replication' : form.mode;
  const mode = said === undefined ? form.mode : said === 'yes' ? 'cluster' : alone;
  return { ...form, mode, config: { ...REDIS_DEFAULTS, ...config } };
}

function withCounts(form: SetupForm, { mode, masters, replicas, sentinels }: Counts): SetupForm {
  const copies = mode === 'cluster' ? 'replicas' : 'copies';
  const numbers = {
    ...form.numbers,
    ...(masters !== undefined && { masters: String(masters) }),
    ...(replicas !== undefined && { [copies]: String(replicas) }),
    ...(sentinels !== undefined && { sentinels: String(sentinels) }),
  };
  return { ...form, mode, numbers };
}

/** Warnings go by the numbers. */
function withNodes(form: SetupForm, nodes: readonly NodeLine[] | null): SetupForm {
  if (nodes === null) return { ...form, nodes };
  const masters = nodes.filter(({ master }) => master === null).length;
  const replicas = masters < nodes.length ? '1' : '0';
  const numbers = { ...form.numbers, masters: String(masters), replicas };
  return { ...form, mode: 'cluster', nodes, numbers };
}

/** The numbers follow its first master: warnings are given by them, and who removes the file goes on with them. */
export function withSentinels(form: SetupForm, file: SentinelFile | null): SetupForm {
  const first = file?.masters[0];
  if (file === null || first === undefined) return { ...form, file: null };
  const valueOf = (option: string, fallback: number) =>
    first.options[`sentinel ${option} ${first.name}`] ?? String(fallback);
  const { peers } = first;
  const numbers = {
    ...form.numbers,
    ...(peers.length > 0 && { sentinels: String(peers.length + 1) }),
    quorum: String(first.quorum),
    downAfter: valueOf('down-after-milliseconds', DOWN_AFTER_MS),
    failoverTimeout: valueOf('failover-timeout', FAILOVER_TIMEOUT_MS),
    parallelSyncs: valueOf('parallel-syncs', 1),
  };
  return { ...form, mode: 'sentinel', file, numbers };
}
