/** Texts that were dropped, pasted or typed: those of one deployment belong together until another run is opened. */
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

interface GivenTexts {
  readonly gathered: Gathered;
  /** The form shows them; else they are in force already, and wait for what else belongs to them. */
  readonly isShown: boolean;
  /** Generation of the run that was open when they came, or that was made of them. */
  readonly generation: number;
}

const NONE: GivenTexts = { gathered: NOTHING, isShown: false, generation: -1 };
const givenTextsStore = createStore<GivenTexts>()(() => NONE);

/** The texts that the form of a new run is to show. */
export function useGathered(): Gathered {
  return useStore(givenTextsStore, shownOf);
}

function shownOf({ gathered, isShown }: GivenTexts): Gathered {
  return isShown ? gathered : NOTHING;
}

export interface GivenText extends TextReading {
  /** Its file, or the field that it was typed into: a text from there replaces the former one. */
  readonly source: string;
}

export async function readGivenText(source: string, text: string): Promise<readonly GivenText[]> {
  const told = await readTexts(text, engineChecks);
  const all = told.length > 0 ? told : [await readUnmarked(text, engineChecks)];
  return all.map((one) => ({ ...one, source }));
}

/** Somebody's own cluster opens at once, with the settings that came before. All else goes to the form of a new run. */
export async function giveTexts(texts: readonly GivenText[]): Promise<void> {
  const badLine = texts.find((one) => one.badLine !== undefined)?.badLine;
  if (badLine !== undefined) return notify('nodesLine', 'bad', { ...badLine });
  const gathered = texts.reduce((all, one) => gather(all, one.source, one), gatheredBefore(texts));
  if (texts.every(({ nodes }) => nodes !== undefined)) {
    if (await openNodes(gathered)) keepGathered(gathered);
    return;
  }
  const { generation } = runStore.getState();
  givenTextsStore.setState({ gathered, isShown: true, generation });
  openDialog('setup');
}

/** Traffic for a run that is open already says nothing of the deployment. */
function gatheredBefore(texts: readonly GivenText[]): Gathered {
  const { gathered, isShown, generation } = givenTextsStore.getState();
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

/** A run was made of them: another file of the same deployment may follow. */
export function keepGathered(gathered = shownOf(givenTextsStore.getState())): void {
  const { generation } = runStore.getState();
  givenTextsStore.setState({ gathered, isShown: false, generation });
  openDialog(null);
}

export function forgetGathered(): void {
  givenTextsStore.setState(NONE);
}

/** A text in a field that nothing else marks is read as the field expects it. */
const FIELDS = { settings: readDirectives, traffic: readCommands } as const;
export type TextField = keyof typeof FIELDS;

let lastTyped = 0;

/** Reads a text that was typed into a field of the form: it may be of any kind all the same. */
export async function giveTyped(field: TextField, text: string): Promise<void> {
  lastTyped += 1;
  const serial = lastTyped;
  const told = text.trim() === '' ? [] : await readTexts(text, engineChecks);
  const all =
    told.length > 0 || text.trim() === '' ? told : [await FIELDS[field](text, engineChecks)];
  // Somebody types faster than a text is read.
  if (serial !== lastTyped) return;
  givenTextsStore.setState((now) => ({ gathered: withoutSource(now.gathered, field) }));
  if (all.length > 0) await giveTexts(all.map((one) => ({ ...one, source: field })));
}

/** Takes one thing back that texts had told. */
export function takeBack(part: 'watched' | 'nodes' | 'traffic'): void {
  givenTextsStore.setState((now) => ({ gathered: { ...now.gathered, [part]: null } }));
}
