/** Has each platform's own tools judge the edits that `slotscope check` proposes for the samples. */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import type { FoundChart } from '../helmTrial.ts';
import { ApiServer } from './ApiServer.ts';
import { editsOf, readFirst, type Texts } from './editsOf.ts';
import { findPrograms, runIn, type Output } from './programs.ts';
import { addedLines, COMMAND_TRIALS, tryOnServer, type ServerTrial } from './realServers.ts';
import { SAMPLES, type Sample } from './samples.table.ts';

export interface FixSettings {
  readonly charts: readonly FoundChart[];
  /** The folder whose subfolder `crds` has the definitions of the operators' resources. */
  readonly folder: string;
  /** The first of five ports on loopback. */
  readonly port: number;
  /** Only the samples whose names match are checked. */
  readonly samples: RegExp;
  readonly record: (title: string, problems: readonly string[]) => void;
}

/** A tool that accepts or rejects the files in a folder. */
type Judge = (folder: string) => Output;

export async function checkFixes(settings: FixSettings): Promise<void> {
  const root = mkdtempSync(join(tmpdir(), 'slotscope-'));
  const api = new ApiServer(root, settings.port);
  try {
    await api.start();
    const crds = resolve(settings.folder, 'crds');
    for (const file of readdirSync(crds)) api.define(join(crds, file));
    const trials = new Map(COMMAND_TRIALS.map((one) => [JSON.stringify(one), one]));
    for (const sample of SAMPLES.filter(({ name }) => settings.samples.test(name)))
      for (const one of await checkSample(sample, judgesOf(sample, api, settings), root, settings))
        trials.set(JSON.stringify(one), one);
    for (const program of findPrograms('redis-server'))
      for (const [title, trial] of trials) {
        const complaint = await tryOnServer(program, trial, root, settings.port + 3);
        settings.record(`${program} with ${title}`, complaint === null ? [] : [complaint]);
      }
  } finally {
    api.stop();
    rmSync(root, { recursive: true, maxRetries: 5 });
  }
}

/**
 * Each tool that accepts the sample must accept its edits too.
 *
 * @returns the directives that the edits add, unless a chart generates them
 */
async function checkSample(
  { name, texts, platform }: Sample,
  all: readonly Judge[],
  root: string,
  { record }: FixSettings,
): Promise<readonly ServerTrial[]> {
  const original = writeFolder(root, texts);
  const verdicts = all.map((judge) => judge(original));
  const judges = all.filter((_, at) => verdicts[at]?.isSuccess);
  const before = await readFirst(texts);
  const edits = before === undefined ? [] : await editsOf(texts, before);
  if (before === undefined || judges.length === 0 || edits.length === 0) {
    record(name, [
      'The sample is invalid, or gets no edit.',
      ...verdicts.map(({ stderr }) => stderr),
    ]);
    return [];
  }
  for (const { kind, texts: edited } of edits) {
    const folder = writeFolder(root, edited);
    const rejections = judges.map((judge) => judge(folder)).filter(({ isSuccess }) => !isSuccess);
    record(
      `${kind} in ${name}`,
      rejections.map(({ stderr }) => stderr),
    );
  }
  console.log(`${name}: ${edits.map(({ kind }) => kind).join(', ')} (tools: ${judges.length})`);
  const hasOwnImage = platform === 'compose' || platform === 'manifests';
  return hasOwnImage ? edits.flatMap(({ read }) => addedLines(before, read)) : [];
}

function judgesOf(
  { platform, texts }: Sample,
  api: ApiServer,
  { charts }: FixSettings,
): readonly Judge[] {
  const files = Object.keys(texts).filter((name) => /\.ya?ml$/.test(name));
  const each = (flag: string): readonly string[] => files.flatMap((file) => [flag, file]);
  if (platform === 'compose')
    return [
      ...findPrograms('docker-compose').map((program) => [program, ...each('-f'), 'config']),
      ['docker', 'stack', 'config', ...each('-c')],
    ].map((command) => (folder) => runIn(folder, command));
  const chart = charts.find(({ name }) => name === platform)?.folder;
  const render = chart
    ? ['helm', 'template', 'db', chart, '--skip-tests', ...each('-f')]
    : ['cat', ...files];
  return [
    (folder) => {
      const rendered = runIn(folder, render);
      return rendered.isSuccess ? api.validate(rendered.stdout) : rendered;
    },
  ];
}

function writeFolder(root: string, texts: Texts): string {
  const folder = mkdtempSync(join(root, 'files-'));
  for (const [name, text] of Object.entries(texts)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}
