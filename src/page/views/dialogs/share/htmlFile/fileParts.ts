/** Decides which chunks of the build an HTML file leaves out. */
import type { RunPosition } from '../../../../../model/protocol/RunPosition.ts';
import { hasApplication, needsShell } from '../../../../../model/formats/runs/interpreters.ts';
import { isLargeCluster } from '../../../../charts/large/isLargeCluster.ts';

/**
 * The chunks of each part, by their file names without the hash. The chunks that only these import are
 * left out with them. Every file has Lua, because every reader can type a script.
 */
export const PARTS = {
  /** No file needs this part. */
  site: [
    'ShareDialog Learn TestPage AssignmentPage ClassPage FidelityDialog Palette EditorLayout',
    'openEditor openPractice sharedTests droppedFile importProject testLabFiles checkFiles Program render',
    'importResults',
  ],
  chinese: ['chinese'],
  lesson: ['LessonLayout'],
  challenge: ['ChallengeLayout SetupDialog RunsPage'],
  shell: ['register createFileEditor'],
  application: ['fetchQuickJs'],
  large: ['LargePicture'],
} as const;

export type HtmlFilePart = keyof typeof PARTS;

export type FileRun = Pick<RunPosition, 'setup' | 'inputs'>;

export function usesShell(runs: readonly FileRun[]): boolean {
  return runs.some(({ setup }) => setup.lab) || needsShell(runs);
}

export function partsOfRuns(runs: readonly FileRun[]): readonly HtmlFilePart[] {
  // Inputs and the reader may add nodes, so this allows for twice as many.
  const mayGrowLarge = runs.some(({ setup, inputs }) =>
    isLargeCluster(2 * (setup.processes.length + inputs.length)),
  );
  const needs = {
    shell: usesShell(runs),
    application: hasApplication(runs),
    large: mayGrowLarge || usesShell(runs),
  };
  return (['shell', 'application', 'large'] as const).filter((part) => needs[part]);
}

export function chunksOf(part: HtmlFilePart): readonly string[] {
  return PARTS[part].join(' ').split(' ');
}

/** Whether a file with these parts leaves out the chunk that has this file name. */
export function isLeftOut(fileName: string, parts: readonly HtmlFilePart[]): boolean {
  const chunk = fileName.replace(/-[\w-]{8}\.js$/, '');
  return (Object.keys(PARTS) as HtmlFilePart[]).some(
    (part) => !parts.includes(part) && chunksOf(part).includes(chunk),
  );
}
