/** Proposes edits of the user's files. A caller reads and simulates the edited files before it calls one tested. */
import { isShortDownAfter, PROPOSED_DOWN_AFTER_MS } from '../texts/failoverSettings.ts';
import { fact, type Fact } from '../texts/TextReading.ts';
import { MASTERS_MIN } from './assemble/clusterParts.ts';
import {
  membersIn,
  serversIn,
  sizeOf,
  workloadsIn,
  type TwinDeployment,
} from './assemble/TwinDeployment.ts';
import {
  hasAof,
  lineOf,
  monitorsIn,
  wordsOf,
  type Chosen,
  type Member,
} from './assemble/Member.ts';
import { nameOf } from './assemble/Settings.ts';
import { closedChannels } from './assemble/settingProblems.ts';
import { joinAll, joinChanges, withRemarks, type Change } from './Change.ts';
import { RESOLVING_FROM, runsAtLeast } from './container/images.ts';
import { insertionBefore } from './insertionBefore.ts';
import type { DirectiveLine, DeploymentSize, Topology } from './Workload.ts';
import { setKeys } from './yaml/setKeys.ts';

/** A deployment, with the lines of each member and the texts that edits refer to. */
export interface Editable {
  readonly deployment: TwinDeployment;
  readonly chosen: Chosen;
  readonly texts: ReadonlyMap<string, string>;
}

/** A value may be some lines below the place of its directive, as in a list of arguments. */
const LINES_SEARCHED = 30;

/** An edit searches for the old value with a pattern, whose size is limited. */
const EDITED_LENGTH_MAX = 1_000;

const AOF_ANCHORS = 'save|dir|port|protected-mode|cluster-enabled|replicaof|requirepass';

/** Changes the last word of each line that sets a directive. @param names a pattern for the directive */
export function setDirective(
  editable: Editable,
  names: string,
  value: string | number,
  test: (old: string) => boolean = () => true,
): Change | null {
  const pattern = new RegExp(`^(?:${names})$`);
  const lines = [...editable.chosen.values()]
    .flat()
    .filter((line) => pattern.test(nameOf(line)) && test(wordsOf(line).at(-1) ?? ''));
  return joinChanges([...new Set(lines)].map((line) => setValue(editable, line, value)));
}

function setValue({ texts }: Editable, line: DirectiveLine, value: string | number): Change | null {
  if (line.key?.path.endsWith('ro_replicas')) return setKeys([[line.key, '']]);
  if (line.key !== undefined)
    return setKeys([[line.key, line.needsString ? String(value) : value]]);
  if (line.text.length > EDITED_LENGTH_MAX) return null;
  const words = wordsOf(line);
  const option = words[Number(words[0] === 'sentinel')] ?? '';
  const old = RegExp.escape(words.at(-1) ?? '');
  const variable = String.raw`\$\{[^}]*\}|\$\w+`;
  const skipped = words[0] === 'sentinel' ? words.length - 3 : 0;
  const pattern = new RegExp(
    String.raw`(?<=${RegExp.escape(option)}(?: +\S+){${skipped}}(?:["',\s=]|-\s)+)(?:${old}|${variable})(?![\w.])`,
    'i',
  );
  const [from, area] = areaOf(texts.get(line.at.file) ?? '', line.at.line);
  const found =
    pattern.exec(area) ??
    new RegExp(String.raw`(?<=^[^\n]*[=: ]["']?)${old}(?=["']?(?:\n|$))`).exec(area);
  if (found === null) return null;
  const defined = inDotenv(texts, /^\$\{?(\w{1,200})/.exec(found[0])?.[1], value);
  if (defined !== null) return defined;
  const edit = {
    file: line.at.file,
    from: from + found.index,
    to: from + found.index + found[0].length,
    text: isBareItem(area, found) ? JSON.stringify(String(value)) : String(value),
  };
  return {
    settings: [`${option === 'monitor' ? 'the quorum to' : option} ${value}`],
    edits: [edit],
  };
}

/** Whether a match is a whole item of a YAML list without quotes, where `0` or `yes` would be no string. */
function isBareItem(area: string, { index, 0: old }: RegExpExecArray): boolean {
  const before = area.slice(area.lastIndexOf('\n', index) + 1, index);
  const after = area.slice(index + old.length);
  return /^ *- +$|\[.*, *$/.test(before) && /^ *(?:[,\]#\n]|$)/.test(after);
}

/** A value that comes from a `.env` file is changed there. */
function inDotenv(
  texts: Editable['texts'],
  name: string | undefined,
  value: string | number,
): Change | null {
  const pattern = new RegExp(`(?<=^(?:export )?${name}=)\\S*`, 'm');
  const [file, text = ''] =
    [...texts].find(([path, own]) => path.endsWith('.env') && pattern.test(own)) ?? [];
  const found = pattern.exec(text);
  if (name === undefined || file === undefined || found === null) return null;
  return {
    settings: [`${name}=${value}`],
    edits: [{ file, from: found.index, to: found.index + found[0].length, text: String(value) }],
  };
}

function areaOf(text: string, line: number): readonly [from: number, area: string] {
  const lines = text.split('\n');
  const from = lines.slice(0, line - 1).reduce((sum, { length }) => sum + length + 1, 0);
  return [from, lines.slice(line - 1, line - 1 + LINES_SEARCHED).join('\n')];
}

/** Adds a line before another, if that one is a whole line of its file. */
function insertBefore({ texts }: Editable, line: DirectiveLine, text: string): Change | null {
  const [from, area] = areaOf(texts.get(line.at.file) ?? '', line.at.line);
  const indent = /^[ \t]*/.exec(area)?.[0] ?? '';
  if (!area.slice(indent.length).startsWith(`${wordsOf(line)[0]} `)) return null;
  return {
    settings: [text],
    edits: [{ file: line.at.file, from, to: from, text: `${indent}${text}\n` }],
  };
}

/** Sets the time after which a node counts as failed. A cluster's file gets the directive if it lacks it. */
export function setFailureTimeout(editable: Editable, timeoutMs: number): Change | null {
  const { deployment, chosen } = editable;
  const name = deployment.isCluster ? 'cluster-node-timeout' : 'sentinel down-after-milliseconds';
  const anchors = [...chosen.values()].flatMap((lines) =>
    deployment.isCluster ? (lineOf(lines, 'cluster-enabled') ?? []) : [],
  );
  return (
    setDirective(editable, name, timeoutMs) ??
    joinChanges(anchors.map((line) => insertDirective(editable, line, `${name} ${timeoutMs}`)))
  );
}

/** Gives the deployment at least this size. */
export function resize(editable: Editable, size: DeploymentSize): Change | null {
  const { deployment } = editable;
  const now = sizeOf(deployment);
  const workloads = workloadsIn(deployment);
  const own = joinChanges(
    [...new Set(workloads.map((one) => one.resize))]
      .slice(0, now.sentinels === 0 ? 1 : undefined)
      .map((one) => one?.(size, now)),
  );
  if (own !== null) return own;
  const grow = (member: Member | undefined, more: number): Change | null =>
    member?.workload.count && member.workload.count.unread().length === 0 && more > 0
      ? setKeys([
          ...(member.workload.keysForCount ?? []),
          [member.workload.count, member.workload.pods.length + more],
        ])
      : null;
  const servers = serversIn(deployment);
  const sentinel = deployment.sentinels.at(-1)?.member;
  const more = size.masters * (1 + size.replicas) - servers.length;
  if (deployment.isCluster) {
    const { creation } = deployment;
    const line = creation && { text: `--cluster-replicas ${now.replicas}`, at: creation.at };
    return joinChanges([
      grow(servers.at(-1), more),
      line && size.replicas > now.replicas ? setValue(editable, line, size.replicas) : null,
    ]);
  }
  if (sentinel === undefined) return null;
  const isPaired = servers.at(-1)?.workload === sentinel.workload;
  const moreSentinels = size.sentinels - now.sentinels;
  return isPaired
    ? grow(sentinel, Math.max(more, moreSentinels))
    : joinChanges([grow(servers.at(-1), more), grow(sentinel, moreSentinels)]);
}

/** Keeps the servers apart from each other, and the Sentinels too. */
export function spread({ deployment }: Editable, topology: Topology): Change | null {
  const members = membersIn(deployment);
  return joinChanges(
    workloadsIn(deployment).map((workload) => {
      const kinds = new Set(
        workload.pods.flatMap(({ processes }) => processes.map(({ kind }) => kind)),
      );
      const pods = new Set(
        members.filter(({ process }) => kinds.has(process.kind)).map(({ pod }) => pod),
      );
      return workload.placement.spread?.(topology, [...pods]);
    }),
  );
}

/** Adds an option before another, in a command that is written as a string or as a list. */
function insertOption({ texts }: Editable, line: DirectiveLine, text: string): Change | null {
  const [start, area] = areaOf(texts.get(line.at.file) ?? '', line.at.line);
  const added = insertionBefore(area, nameOf(line), text);
  if (added === null) return null;
  const from = start + added.index;
  return { settings: [text], edits: [{ file: line.at.file, from, to: from, text: added.text }] };
}

/** Adds a directive before another, as a line of a file or as an option of a command. */
function insertDirective(editable: Editable, line: DirectiveLine, text: string): Change | null {
  return insertBefore(editable, line, text) ?? insertOption(editable, line, text);
}

/** Turns on the AOF of every server. A configuration that lacks the directive gets it before another one. */
export function enableAof(editable: Editable): Change | null {
  const changes = serversIn(editable.deployment).flatMap((server) => {
    const lines = editable.chosen.get(server) ?? [];
    const line = lineOf(lines, 'appendonly');
    const anchor = lineOf(lines, AOF_ANCHORS);
    const { aofKey } = server.process;
    if (line !== undefined) return /yes$/i.test(line.text) ? [] : setValue(editable, line, 'yes');
    if (aofKey !== undefined) return setKeys([[aofKey, 'yes']]);
    const text = 'appendonly yes';
    const last = lines.at(-1);
    return (
      (anchor && insertDirective(editable, anchor, text)) ??
      (last ? insertOption(editable, last, text) : null)
    );
  });
  return joinAll(changes);
}

/** Whether a server writes an AOF or snapshots. It has save rules by default. */
export function savesData(editable: Editable, server: Member): boolean {
  const save = lineOf(editable.chosen.get(server) ?? [], 'save');
  return hasAof(editable.chosen, server) || save === undefined || /\d/.test(save.text);
}

/** Gives every server a persistent volume. */
export function persistVolumes({ deployment }: Editable): Change | null {
  const all = serversIn(deployment).map(({ process }) => process.storage);
  const found = all.flatMap((one) =>
    one?.volume === 'persistent' ? [] : (one?.persist?.() ?? null),
  );
  if (found.includes(null)) return null;
  const notes = found.flatMap((one) => one?.notes ?? []);
  return withRemarks(setKeys(found.flatMap((one) => one?.keys ?? [])), { notes });
}

/** Repeats the line or the option that sets `requirepass`, with the value as the file writes it. */
function addMasterauth({ texts }: Editable, lines: readonly DirectiveLine[]): Change | null {
  const line = lineOf(lines, 'requirepass');
  if (line === undefined || lineOf(lines, 'masterauth|primaryauth') !== undefined) return null;
  const [start, area] = areaOf(texts.get(line.at.file) ?? '', line.at.line);
  const found = /^[ \t]*requirepass .*\n|(?<!- |["'])--requirepass +(?:"[^"]*"|[^\s"']+)/.exec(
    area.replace(/\n.*/s, '') + '\n',
  );
  if (found === null) return null;
  const from = start + found.index;
  const text = found[0].replace('requirepass', 'masterauth') + (found[0].endsWith('\n') ? '' : ' ');
  return {
    settings: ['masterauth to the value of requirepass'],
    edits: [{ file: line.at.file, from, to: from, text }],
  };
}

function resolveHostnames(editable: Editable): Change | null {
  const conditions = editable.deployment.sentinels
    .map(({ member }) => member.process)
    .filter((process) => runsAtLeast(process, RESOLVING_FROM) === null)
    .map(() => fact('conditionResolving'));
  const change =
    setDirective(editable, 'sentinel resolve-hostnames', 'yes') ??
    joinChanges(
      [...editable.chosen.values()]
        .flatMap(monitorsIn)
        .map((line) => insertBefore(editable, line, 'sentinel resolve-hostnames yes')),
    );
  return withRemarks(change, { conditions });
}

/** Appends the channel rule to each `user` line that is a whole line of its file. Redis 6.0 rejects such a rule. */
function allowHelloChannel({ deployment, chosen, texts }: Editable): Change | null {
  const changes = closedChannels(deployment, chosen).map(({ line, found: { params } }) => {
    const [start, area] = areaOf(texts.get(line.at.file) ?? '', line.at.line);
    const own = area.replace(/\n.*/s, '').trimEnd();
    if (own.trimStart() !== line.text || params['variant'] === 'assumed') return null;
    const end = start + own.length;
    return {
      settings: [`the channels of the user ${params['user']} to ${params['rule']}`],
      edits: [{ file: line.at.file, from: end, to: end, text: ` ${params['rule']}` }],
    };
  });
  return joinAll(changes);
}

/** A limit for maxmemory that leaves a quarter of the container's memory for buffers and forks. */
const MAXMEMORY_SHARE = 0.75;

/** Returns the edit that removes a problem which was found by reading, if one is known. */
export function repairOf(editable: Editable, { code, params }: Fact): Change | null {
  switch (code) {
    case 'memoryLimit':
      return setDirective(
        editable,
        'maxmemory',
        `${Math.floor(Number(params['limit']) * MAXMEMORY_SHARE)}mb`,
      );
    case 'protectedMode':
      return withRemarks(setDirective(editable, 'protected-mode', 'no'), {
        notes: [fact('effectUnprotected')],
      });
    case 'sentinelHostname':
      return resolveHostnames(editable);
    case 'sentinelChannel':
      return allowHelloChannel(editable);
    case 'noMasterPassword':
    case 'masterWithoutMasterauth':
      return joinChanges(
        [...editable.chosen.values()].map((lines) => addMasterauth(editable, lines)),
      );
    case 'shortDownAfter':
      return setDirective(
        editable,
        'sentinel down-after-milliseconds',
        PROPOSED_DOWN_AFTER_MS,
        isShortDownAfter,
      );
    case 'clusterTooSmall':
      return resize(editable, {
        masters: MASTERS_MIN,
        replicas: Number(params['replicas']),
        sentinels: 0,
      });
    default:
      return null;
  }
}
