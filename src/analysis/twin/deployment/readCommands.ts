/** Reads the commands that start servers on one machine: a script, a systemd unit, `docker run` or `ps`. */
import { splitWords } from '../../../model/base/splitWords.ts';
import type { Place } from '../../../model/formats/yaml/Place.ts';
import { hasUnknown } from '../shell/Unknowns.ts';
import { textsIn } from '../texts/textsIn.ts';
import { portOf, valueOf } from './assemble/Member.ts';
import { linesIn, optionLines } from './container/serverLines.ts';
import { startPod, type StartedPod } from './container/startPod.ts';
import type { Project, SourceFile } from './Project.ts';
import {
  NO_RULES,
  type ClientCall,
  type DirectiveLine,
  type PodProcess,
  type ResolvedFiles,
  type DeployedWorkload,
} from './Workload.ts';
import { joinPath, baseName, pathInside } from '../../../model/base/paths.ts';

/** The first argument of a real call is an option, a file, a variable, or the address that `ps` shows. */
const CALL =
  /(?<![\w-])(?:redis|valkey)-(server|sentinel)(\s+(?:--|[\u2013\u2014]\w|\S+\.conf\b|\.?\/|[\w.*:[\]]+:\d+(?!\S)|\$)(?:"[^"]*"|'[^']*'|[^;&|>"'])*|\s*(?:&\s*)?$)/g;
/** Matches a call in escaped quotes, which a script passes to another shell. */
const QUOTED_CALL = /\\"((?:redis|valkey)-[^"\\]{1,999})\\"/g;

/** With one of these options, the program prints a text and exits. */
const QUERY = /^\s*--(?:version|help|test-memory|check-system)\b/;

const INCLUDES_MAX = 4;
const CALL_STEPS = 100;

export function readCommands(file: SourceFile, project: Project): ResolvedFiles {
  const script = file.text.startsWith('#!') ? runScript(file, project) : null;
  if (script !== null && script.processes.length > 1)
    return {
      workloads: [workloadOf(baseName(file.name), file.name, script.processes, script.facts)],
      calls: script.calls,
    };
  const workloads = commandsIn(file.text, file.name).flatMap(({ text: command, at }) =>
    serverCallsIn(command, at, project).map(({ 1: program, 2: rest = '' }) => {
      const process = processOf(program === 'sentinel', rest, at, project);
      const name =
        /\s--name[ =](\S+)/.exec(command)?.[1] ?? `localhost:${portOf(process) ?? at.line}`;
      // The working directory of a command is not known, and a container has files of its own.
      const dir = /docker|podman|ssh/.test(command)
        ? ''
        : valueOf(process.variants[0] ?? [], 'dir');
      const folder = dir?.startsWith('/') ? joinPath('/', dir) : undefined;
      return workloadOf(name, file.name, [{ ...process, folder }], []);
    }),
  );
  return { workloads, calls: [] };
}

/** A program's name without arguments is a call only at the start of a command. Elsewhere it may name a package. */
export function serverCallsIn(
  command: string,
  at: Place,
  { budget }: Project,
): readonly RegExpExecArray[] {
  return [...command.replaceAll(QUOTED_CALL, ';$1;').matchAll(CALL)].filter(
    ({ 2: rest = '', index }) => {
      budget.spend(CALL_STEPS + command.length / 16, at);
      if (QUERY.test(rest)) return false;
      return rest.trim().length >= 2 || /^\s*(?:\$ |\S*\/)?$/.test(command.slice(0, index));
    },
  );
}

function workloadOf(
  name: string,
  file: string,
  processes: readonly PodProcess[],
  facts: DeployedWorkload['facts'],
): DeployedWorkload {
  const pod = {
    name,
    hostnames: [],
    labels: new Map(),
    processes,
    machine: `host:${file}`,
    hasHostNetwork: true,
  };
  return {
    name,
    at: processes[0]?.at ?? { file, line: 1 },
    scope: file,
    pods: [pod],
    placement: NO_RULES,
    facts,
  };
}

/** The script's working directory stands for the folder of its file. */
function runScript({ name: file, text }: SourceFile, project: Project): StartedPod {
  const at = { file, line: 1 };
  const hostname = baseName(file);
  const folder = '/script';
  const argv = ['sh', '-c', text.replaceAll('\r\n', '\n')].map((word) => ({ text: word, at }));
  const container = {
    name: '',
    at,
    image: '',
    argv,
    environment: new Map(),
    mounts: [],
    storage: new Map(),
    folder,
  };
  const substitute = (path: string) =>
    project.open(file, pathInside(folder, path) ?? path) ?? project.namesake(path);
  return startPod(hostname, [container], { project, hostname, before: [], substitute }, 0);
}

/** Returns the lines that are not comments. A backslash joins a line with the next. */
export function commandsIn(text: string, file: string): readonly DirectiveLine[] {
  const commands: { readonly parts: string[]; readonly at: Place }[] = [];
  let isContinued = false;
  for (const { line, text: own } of textsIn(text).flatMap(({ sourceLines }) => sourceLines)) {
    if (!isContinued && /^\s*#/.test(own)) continue;
    const part = own.replace(/\\\s*$/, '');
    if (isContinued) commands.at(-1)?.parts.push(part);
    else commands.push({ parts: [withoutExecForm(part)], at: { file, line } });
    isContinued = part !== own;
  }
  return commands.map(({ parts, at }) => ({ text: parts.join(''), at }));
}

function withoutExecForm(line: string): string {
  return line.replace(/^(?:CMD|ENTRYPOINT) +\[.*/, (list) =>
    list.replaceAll(/"([^"\s,]+)"|[[\],]/g, ' $1'),
  );
}

function processOf(
  isCalledSentinel: boolean,
  rest: string,
  at: Place,
  project: Project,
): PodProcess {
  const { unknowns } = project;
  // A word processor may have turned the `--` of an option into a dash.
  const plain = rest
    .replaceAll(/(^|\s)[\u2013\u2014](?=\w)/g, '$1--')
    .replaceAll(/\$\{?\w+\}?|\$\(.{0,999}?\)/g, (name) => unknowns.value(name));
  const [first = '--', ...others] = (splitWords(plain) ?? plain.trim().split(/\s+/)).filter(
    (word) => word !== '&',
  );
  const words = [first, ...others];
  const port = /^[\w.*:[\]]+:(\d+)$/.exec(first)?.[1];
  const file = first.startsWith('--') || port !== undefined ? null : project.namesake(first);
  const start = words.findIndex((word) => word.startsWith('--'));
  const shown =
    port === undefined
      ? []
      : [`port ${port}`, ...(words.includes('[cluster]') ? ['cluster-enabled yes'] : [])];
  const lines = [
    ...(file
      ? withIncluded(linesIn(file), project, INCLUDES_MAX)
      : first.startsWith('--')
        ? []
        : [
            {
              text:
                port || !hasUnknown(first)
                  ? unknowns.value(port ? 'redis.conf' : first)
                  : unknowns.value(rest.trim().split(/\s/)[0] ?? ''),
              at,
            },
          ]),
    ...shown.map((text) => ({ text, at })),
    ...optionLines(start < 0 ? [] : words.slice(start), at).filter(
      ({ text }) => !/^(?:sentinel)?$/.test(text),
    ),
  ];
  const isSentinel =
    isCalledSentinel || words.includes('--sentinel') || words.includes('[sentinel]');
  return { kind: isSentinel ? 'sentinel' : 'server', image: '', at, variants: [lines] };
}

/** A file that was not provided, or that is nested too deeply, leaves a gap. */
function withIncluded(
  lines: readonly DirectiveLine[],
  project: Project,
  depth: number,
): readonly DirectiveLine[] {
  return lines.flatMap((line) => {
    const path = /^include\s+["']?([^"']+)/i.exec(line.text)?.[1];
    if (path === undefined) return line;
    const file = depth > 0 ? project.sameName(path) : null;
    project.budget.spend(CALL_STEPS + (file?.text.length ?? 0) / 16, line.at);
    return file
      ? withIncluded(linesIn(file), project, depth - 1)
      : { text: project.unknowns.value(path), at: line.at };
  });
}

/** Finds a command that creates a cluster in a file that no container runs, such as a Makefile. */
export function clusterCommandsIn({ name, text }: SourceFile): readonly ClientCall[] {
  if (!/--cluster\W+create|-trib(?:\.rb)? create/.test(text)) return [];
  const found =
    /(?<![^\n])[^#\n]*?--(?:cluster-)?replicas[\s"',=-]+(\d+)/.exec(text) ??
    /(?<![^\n])[^#\n]*?(?:--cluster\W+|-trib\S{0,9} )create/.exec(text);
  const line = text.slice(0, found?.index).split('\n').length;
  const command = commandsIn(text, name).findLast(({ at }) => at.line <= line)?.text ?? '';
  // A variable or a loop may stand for further addresses.
  const addresses = /[$`{]/.test(command)
    ? []
    : command.split(/\s+/).filter((word) => /^[\w.-]+:\d+$/.test(word));
  const isVariable = found?.[1] === undefined && /--(?:cluster-)?replicas/.test(text);
  const args = ['--cluster', 'create', ...addresses, '--cluster-replicas', found?.[1] ?? '0'];
  return found === null || isVariable ? [] : [{ args, at: { file: name, line }, isCertain: false }];
}
