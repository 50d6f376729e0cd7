/** Reads the commands that start servers on one machine: a script, a systemd unit, `docker run` or `ps`. */
import { splitWords } from '../../base/splitWords.ts';
import type { Place } from '../shell/Origins.ts';
import { baseName } from '../shell/paths.ts';
import { textsIn } from '../texts/textsIn.ts';
import { linesIn, optionLines } from './container/serverLines.ts';
import { startPod } from './container/startPod.ts';
import type { Project, SourceFile } from './Project.ts';
import {
  NO_RULES,
  type ClientCall,
  type Line,
  type Process,
  type Resolved,
  type Workload,
} from './Workload.ts';

/** The first argument of a real call is an option, a file, a variable, or the address that `ps` shows. */
const CALL =
  /(?<![\w-])(?:redis|valkey)-(server|sentinel)(\s+(?:--|[\u2013\u2014]\w|\S+\.conf\b|\.?\/|[\w.*:[\]]+:\d+(?!\S)|\$)(?:"[^"]*"|'[^']*'|[^;&|>"'])*|\s*&?\s*$)/g;

export function readCommands({ name: file, text }: SourceFile, project: Project): Resolved {
  const at = { file, line: 1 };
  const workloadOf = (
    name: string,
    processes: readonly Process[],
    facts: Workload['facts'] = [],
  ): Workload => {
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
      at: processes[0]?.at ?? at,
      scope: file,
      pods: [pod],
      placement: NO_RULES,
      facts,
    };
  };
  if (text.startsWith('#!')) {
    const name = baseName(file);
    const argv = ['sh', '-c', text.replaceAll('\r\n', '\n')].map((word) => ({ text: word, at }));
    const container = {
      name: '',
      at,
      image: '',
      argv,
      environment: new Map(),
      mounts: [],
      storage: new Map(),
      folder: '/data',
    };
    const substitute = (path: string) =>
      project.open(file, path.replace(/^\/data\//, '')) ?? project.namesake(path);
    const { processes, calls, facts } = startPod(
      name,
      [container],
      { project, hostname: name, before: [], substitute },
      0,
    );
    if (processes.length > 1) return { workloads: [workloadOf(name, processes, facts)], calls };
  }
  const commands = commandsIn(text, file);
  const workloads = commands.flatMap(({ text: command, at: place }) =>
    [...command.matchAll(CALL)].flatMap(({ 1: program, 2: rest = '', index }) => {
      if (rest.trim().length < 2 && !/^\s*(?:\$ |\S*\/)?$/.test(command.slice(0, index))) return [];
      const process = processOf(program === 'sentinel', rest, place, project);
      const port = process.variants[0]
        ?.findLast((line) => line.text.startsWith('port '))
        ?.text.slice('port '.length);
      return [
        workloadOf(
          /\s--name[ =](\S+)/.exec(command)?.[1] ??
            `localhost:${port ?? (process.kind === 'server' ? 6_379 : 26_379)}`,
          [process],
        ),
      ];
    }),
  );
  return { workloads, calls: [] };
}

/** Returns the lines that are not comments. A backslash joins a line with the next. */
function commandsIn(text: string, file: string): readonly Line[] {
  const commands: Line[] = [];
  for (const { line, text: own } of textsIn(text).flatMap(({ sourceLines }) => sourceLines)) {
    const last = commands.at(-1);
    if (last !== undefined && /\\\s*$/.test(last.text))
      commands[commands.length - 1] = { ...last, text: last.text.replace(/\\\s*$/, () => own) };
    else if (!/^\s*#/.test(own)) commands.push({ text: own, at: { file, line } });
  }
  return commands;
}

function processOf(isCalledSentinel: boolean, rest: string, at: Place, project: Project): Process {
  const { unknowns } = project;
  // A word processor may have turned the `--` of an option into a dash.
  const plain = rest
    .replaceAll(/(^|\s)[\u2013\u2014](?=\w)/g, '$1--')
    .replaceAll(/\$\{?\w+\}?|\$\(.*?\)/g, (name) => unknowns.value(name));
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
      ? linesIn(file)
      : first.startsWith('--')
        ? []
        : [{ text: unknowns.value(port ? 'redis.conf' : first), at }]),
    ...shown.map((text) => ({ text, at })),
    ...optionLines(start < 0 ? [] : words.slice(start), at).filter(
      ({ text }) => !/^(?:sentinel)?$/.test(text),
    ),
  ];
  const isSentinel =
    isCalledSentinel || words.includes('--sentinel') || words.includes('[sentinel]');
  return { kind: isSentinel ? 'sentinel' : 'server', image: '', at, variants: [lines] };
}

/** Finds a command that creates a cluster in a file that no container runs, such as a Makefile. */
export function clusterCommandsIn({ name, text }: SourceFile): readonly ClientCall[] {
  if (!/--cluster\W+create|-trib(?:\.rb)? create/.test(text)) return [];
  const found =
    /^[^#\n]*?--(?:cluster-)?replicas[\s"',=-]+(\d+)/m.exec(text) ??
    /^[^#\n]*?(?:--cluster\W+|-trib\S* )create/m.exec(text);
  const line = text.slice(0, found?.index).split('\n').length;
  const isVariable = found?.[1] === undefined && /--(?:cluster-)?replicas/.test(text);
  const args = ['--cluster', 'create', '--cluster-replicas', found?.[1] ?? '0'];
  return found === null || isVariable ? [] : [{ args, at: { file: name, line }, isCertain: false }];
}
