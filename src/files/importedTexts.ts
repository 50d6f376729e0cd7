/**
 * Collects the texts that the user dropped, pasted or typed, such as a redis.conf or CLUSTER NODES
 * output. They are merged into one deployment description until another run is opened.
 */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { openRun } from '../store/actions.ts';
import { openDialog } from '../store/layout.ts';
import { notify } from '../store/notices.ts';
import { runStore } from '../store/run.ts';
import {
  gather,
  NOTHING,
  withoutSource,
  withoutTopology,
  type Gathered,
} from '../twin/texts/gather.ts';
import { maskGathered } from '../twin/secrets/maskGathered.ts';
import { readCommands, readDirectives, readTexts, readUnmarked } from '../twin/texts/readTexts.ts';
import type { TextReading } from '../twin/texts/TextReading.ts';
import { engineChecks } from './engineChecks.ts';
import {
  isDeploymentFile,
  NO_DEPLOYMENTS,
  readImportedFiles,
  withDeployment,
  type ImportedDeployments,
} from './importedDeployments.ts';
import { DEFAULT_SERVER, SERVER_LABELS } from '../protocol/servers/serverNames.ts';
import { openSupported } from '../store/switchServer.ts';
import { templateFor } from '../formats/setup/labSetup.ts';

interface Imported {
  /** The texts that are read one at a time, such as a redis.conf. */
  readonly plain: Gathered;
  readonly deployments: ImportedDeployments;
}

interface ImportedTexts extends Imported {
  /** The plain texts together with the chosen deployment. */
  readonly gathered: Gathered;
  /**
   * Whether the setup form shows the imported texts. If false, a run has already been created from
   * them, and they are kept only to be merged with later imports.
   */
  readonly isShown: boolean;
  /**
   * The run that was open when the texts were imported, or that was created from them. It is
   * identified by `RunState.generation` (the count of runs opened).
   */
  readonly generation: number;
  /** The texts that were imported since a run was last created from them. */
  readonly fresh: readonly ImportedText[];
  /** The sources of the open run's texts, which are combined with the fresh ones. */
  readonly inherited: readonly string[];
}

const NONE: ImportedTexts = {
  ...combined({ plain: NOTHING, deployments: NO_DEPLOYMENTS }),
  isShown: false,
  generation: -1,
  fresh: [],
  inherited: [],
};
const importedTextsStore = createStore<ImportedTexts>()(() => NONE);

/**
 * Returns the imported texts, such as a redis.conf or CLUSTER NODES output, that the setup form
 * should show.
 */
export function useGathered(): Gathered {
  return useStore(importedTextsStore, shownOf);
}

function combined({ plain, deployments }: Imported): Imported & Pick<ImportedTexts, 'gathered'> {
  return {
    plain,
    deployments,
    gathered: maskGathered(withDeployment(plain, deployments), deployments.secrets),
  };
}

export function useDeployments(): ImportedDeployments {
  return useStore(importedTextsStore, ({ deployments }) => deployments);
}

export function chooseDeployment(chosen: number): void {
  importedTextsStore.setState(({ plain, deployments }) =>
    combined({ plain, deployments: { ...deployments, chosen } }),
  );
}

function shownOf({ gathered, isShown }: ImportedTexts): Gathered {
  return isShown ? gathered : NOTHING;
}

export interface ImportedText extends TextReading {
  /**
   * The file or form field that the text came from. A new text from the same source replaces the
   * old one.
   */
  readonly source: string;
  /** The whole text. If it is absent, no deployment file can refer to it. */
  readonly text?: string;
}

export async function readImportedText(
  source: string,
  text: string,
): Promise<readonly ImportedText[]> {
  const readings = await readTexts(text, engineChecks, source);
  const all = readings.length > 0 ? readings : [await readUnmarked(text, engineChecks)];
  return withSource(all, source, text);
}

/** A refused text is dropped, so that no other reader spends time on it. */
function withSource(
  readings: readonly TextReading[],
  source: string,
  text: string,
): readonly ImportedText[] {
  return readings.map((one) => ({ ...one, source, ...(one.kind !== 'refused' && { text }) }));
}

/** Adds texts to the earlier ones. A text that only looks like a deployment file is read as any unknown text. */
async function withTexts(before: Imported, texts: readonly ImportedText[]): Promise<Imported> {
  const files = new Map(before.deployments.files.map((file) => [file.name, file]));
  for (const { source: name, text } of texts) {
    const readings = texts.filter(({ source, kind }) => source === name && kind !== 'unknown');
    if (text !== undefined) files.set(name, { name, text, readings });
  }
  const deployments = await readImportedFiles([...files.values()]);
  let { plain } = before;
  for (const one of texts) {
    const isUnused =
      !deployments.used.has(one.source) &&
      texts.filter(({ source }) => source === one.source).every(isDeploymentFile);
    if (!isDeploymentFile(one)) plain = gather(plain, one.source, one);
    else if (isUnused)
      plain = gather(plain, one.source, await readUnmarked(one.text ?? '', engineChecks));
  }
  return { plain, deployments };
}

/**
 * Imports pasted or dropped texts. A description of the user's cluster, such as CLUSTER NODES
 * output, is opened as a run immediately, with any settings that were imported earlier. Other texts
 * are shown in the setup form.
 */
export async function importTexts(texts: readonly ImportedText[]): Promise<void> {
  const badLine = texts.find((one) => one.badLine !== undefined)?.badLine;
  if (badLine !== undefined) return notify('nodesLine', 'bad', { ...badLine });
  const before = importedBefore(texts);
  const imported = combined(await withTexts(before, texts));
  const isKept = (name: string): boolean => texts.every(({ source }) => source !== name);
  const inherited = before.inherited.filter(isKept);
  if (texts.every(({ nodes }) => nodes !== undefined)) {
    if (!(await openNodes(imported.gathered))) return;
    keep(imported);
    if (inherited.length > 0) notify('importInherited', 'info', { names: inherited.join(', ') });
    return;
  }
  const { generation } = runStore.getState();
  const fresh = [...before.fresh.filter(({ source }) => isKept(source)), ...texts];
  importedTextsStore.setState({ ...imported, isShown: true, generation, fresh, inherited });
  openDialog('setup');
}

/** Returns the sources of the open run's texts that the setup form combines with the new ones. */
export function useInherited(): readonly string[] {
  return useStore(importedTextsStore, ({ isShown, inherited }) =>
    isShown ? inherited : NONE.inherited,
  );
}

export async function discardInherited(): Promise<void> {
  const imported = combined(await withTexts(NONE, importedTextsStore.getState().fresh));
  importedTextsStore.setState({ ...imported, inherited: [] });
}

/**
 * Returns the previously imported texts that the new texts should be merged with. These are the
 * texts in the setup form, or the texts from which the open run was created. The latter are left
 * out if the new texts contain only client traffic.
 */
function importedBefore(texts: readonly ImportedText[]): ImportedTexts {
  const imported = importedTextsStore.getState();
  const { isShown, generation } = imported;
  const isOfRun = generation === runStore.getState().generation;
  const isTraffic = texts.every(({ traffic }) => traffic !== undefined);
  return isShown || (isOfRun && !isTraffic) ? imported : NONE;
}

async function openNodes(gathered: Gathered): Promise<boolean> {
  const open = runStore.getState().setup;
  const { twinOf } = await import('../twin/plan/twinOf.ts');
  const twin = open && twinOf(gathered, templateFor(open));
  if (twin === null) return false;
  const { setup, inputs, atUs, assumptions } = twin;
  if (!(await openSupported(setup, (supported) => openRun(supported, inputs, atUs)))) return false;
  const timeout = assumptions.find(({ code }) => code === 'assumeDefault');
  const server = SERVER_LABELS[setup.server ?? DEFAULT_SERVER];
  if (timeout !== undefined) notify('nodesAssumed', 'info', { ...timeout.params, server });
  return true;
}

/**
 * Keeps the imported texts after a run was created from them, because the user may still import
 * another file of the same deployment.
 */
export function keepGathered(): void {
  const now = importedTextsStore.getState();
  keep(now.isShown ? now : NONE);
}

function keep(imported: ReturnType<typeof combined>): void {
  const { generation } = runStore.getState();
  const inherited = imported.deployments.files.map(({ name }) => name);
  importedTextsStore.setState({ ...imported, isShown: false, generation, fresh: [], inherited });
  openDialog(null);
}

export function forgetGathered(): void {
  importedTextsStore.setState(NONE);
}

/**
 * The fallback parser for each form field. Text whose format is not recognized is parsed as the
 * format that the field expects.
 */
const FIELDS = { settings: readDirectives, traffic: readCommands } as const;
export type TextField = keyof typeof FIELDS;

let lastTyped = 0;

/**
 * Imports text that was typed into a field of the setup form. Any recognized format is accepted,
 * whichever field it was typed into.
 */
export async function importFieldText(field: TextField, text: string): Promise<void> {
  lastTyped += 1;
  const serial = lastTyped;
  const readings = text.trim() === '' ? [] : await readTexts(text, engineChecks, field);
  const all =
    readings.length > 0 || text.trim() === ''
      ? readings
      : [await FIELDS[field](text, engineChecks)];
  const { files } = importedTextsStore.getState().deployments;
  const deployments = await readImportedFiles(files.filter(({ name }) => name !== field));
  // Discard this result if the user typed more while the text was being parsed.
  if (serial !== lastTyped) return;
  importedTextsStore.setState(({ plain, fresh, inherited }) => ({
    ...combined({ plain: withoutSource(plain, field), deployments }),
    fresh: fresh.filter(({ source }) => source !== field),
    inherited: inherited.filter((source) => source !== field),
  }));
  if (all.length > 0) await importTexts(withSource(all, field, text));
}

/** Discards the imported nodes and counts, or the imported traffic. */
export function discardImported(part: 'topology' | 'traffic'): void {
  importedTextsStore.setState(({ plain, gathered }) =>
    part === 'traffic'
      ? { plain: { ...plain, traffic: null }, gathered: { ...gathered, traffic: null } }
      : combined({ plain: withoutTopology(gathered), deployments: NO_DEPLOYMENTS }),
  );
}
