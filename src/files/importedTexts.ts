/**
 * Collects texts that were dropped, pasted or typed. They are merged as one deployment until
 * another run is opened.
 */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { openRun } from '../store/actions.ts';
import { openDialog } from '../store/layout.ts';
import { notify } from '../store/notices.ts';
import { runStore } from '../store/run.ts';
import {
  configOfAll,
  gather,
  NOTHING,
  withoutSource,
  type Gathered,
} from '../formats/texts/gather.ts';
import {
  readCommands,
  readDirectives,
  readTexts,
  readUnmarked,
} from '../formats/texts/readTexts.ts';
import type { TextReading } from '../formats/texts/TextReading.ts';
import { engineChecks } from './engineChecks.ts';

interface ImportedTexts {
  readonly gathered: Gathered;
  /**
   * Whether the setup form shows the imported texts. If false, they have already been applied and
   * are kept only to be merged with later imports.
   */
  readonly isShown: boolean;
  /**
   * Identifies the run (by its generation counter) that was open when the texts were imported, or
   * that was created from them.
   */
  readonly generation: number;
}

const NONE: ImportedTexts = { gathered: NOTHING, isShown: false, generation: -1 };
const importedTextsStore = createStore<ImportedTexts>()(() => NONE);

/** Returns the texts that the setup form should show. */
export function useGathered(): Gathered {
  return useStore(importedTextsStore, shownOf);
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
}

export async function readImportedText(
  source: string,
  text: string,
): Promise<readonly ImportedText[]> {
  const told = await readTexts(text, engineChecks);
  const all = told.length > 0 ? told : [await readUnmarked(text, engineChecks)];
  return all.map((one) => ({ ...one, source }));
}

/**
 * Imports texts. A description of the user's cluster is opened immediately, with any settings that
 * were supplied earlier. Other texts go to the setup form.
 */
export async function importTexts(texts: readonly ImportedText[]): Promise<void> {
  const badLine = texts.find((one) => one.badLine !== undefined)?.badLine;
  if (badLine !== undefined) return notify('nodesLine', 'bad', { ...badLine });
  const gathered = texts.reduce((all, one) => gather(all, one.source, one), gatheredBefore(texts));
  if (texts.every(({ nodes }) => nodes !== undefined)) {
    if (await openNodes(gathered)) keepGathered(gathered);
    return;
  }
  const { generation } = runStore.getState();
  importedTextsStore.setState({ gathered, isShown: true, generation });
  openDialog('setup');
}

/**
 * Returns the previously imported texts that the new texts should be merged with. If the new texts
 * contain only traffic for an already open run, they are not merged with the texts that described
 * its deployment.
 */
function gatheredBefore(texts: readonly ImportedText[]): Gathered {
  const { gathered, isShown, generation } = importedTextsStore.getState();
  const isOfRun = generation === runStore.getState().generation;
  const isTraffic = texts.every(({ traffic }) => traffic !== undefined);
  return isShown || (isOfRun && !isTraffic) ? gathered : NOTHING;
}

async function openNodes({ nodes, settings }: Gathered): Promise<boolean> {
  const like = runStore.getState().setup;
  if (like === null || nodes === null) return false;
  const { runOfNodes } = await import('../formats/texts/clusterNodes/runOfNodes.ts');
  const { setup, inputs, atUs } = runOfNodes(nodes, like, configOfAll(settings));
  return openRun(setup, inputs, atUs);
}

/**
 * Keeps the texts after a run was created from them, because another file of the same deployment
 * may follow.
 */
export function keepGathered(gathered = shownOf(importedTextsStore.getState())): void {
  const { generation } = runStore.getState();
  importedTextsStore.setState({ gathered, isShown: false, generation });
  openDialog(null);
}

export function forgetGathered(): void {
  importedTextsStore.setState(NONE);
}

/** Fallback readers: unrecognized text is parsed as the kind that its field expects. */
const FIELDS = { settings: readDirectives, traffic: readCommands } as const;
export type TextField = keyof typeof FIELDS;

let lastTyped = 0;

/**
 * Reads text typed into a form field. It may be of any recognized kind, regardless of the field.
 */
export async function importFieldText(field: TextField, text: string): Promise<void> {
  lastTyped += 1;
  const serial = lastTyped;
  const told = text.trim() === '' ? [] : await readTexts(text, engineChecks);
  const all =
    told.length > 0 || text.trim() === '' ? told : [await FIELDS[field](text, engineChecks)];
  // The user typed more while this text was being read.
  if (serial !== lastTyped) return;
  importedTextsStore.setState((now) => ({ gathered: withoutSource(now.gathered, field) }));
  if (all.length > 0) await importTexts(all.map((one) => ({ ...one, source: field })));
}

/** Discards one part of the information extracted from the texts. */
export function discardImported(part: 'watched' | 'nodes' | 'traffic'): void {
  importedTextsStore.setState((now) => ({ gathered: { ...now.gathered, [part]: null } }));
}
