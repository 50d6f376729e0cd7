import type { ReactNode } from 'react';
import type { PageWords } from '../i18n/translate.ts';
import type { T } from '../i18n/useT.ts';
import type { RunState } from '../store/run.ts';
import type { Want } from '../store/link/wants.ts';
import type { CommandRow } from '../ui/CommandBox.tsx';
import type { DockName } from '../store/layout.ts';

/** Parts of the page that have a tab; their strings say so. */
export type PanelName = {
  [Part in keyof PageWords]: 'tab' extends keyof PageWords[Part] ? Part : never;
}[keyof PageWords];

/**
 * The facts by which the page shows a panel, beside its tab or in its dock, on a phone, in the command
 * palette and in the help. A panel is a folder of src/views with a `panel.tsx` that says them.
 */
export interface Panel {
  /** The name of its folder. Its strings' keys begin with it, and the browser remembers it by it: it never changes. */
  readonly name: PanelName;
  /** The name of its tab, as its strings say: these may come later (`src/app/words.ts`). */
  readonly tab: string;
  readonly place: Place;
  readonly render: () => ReactNode;
  /** On a phone it has the whole screen; other panels stand below the topology. */
  readonly isTall?: true;
  /** Whether a run has anything to show in it; without this it always has. */
  readonly isFor?: (run: RunState) => boolean;
  /** Sections of frames that it reads while it shows. */
  readonly wants?: Want;
  /** It has controls of its own: the pane itself needs no Tab stop. */
  readonly hasControls?: boolean;
  /** Begins to gather, as the page starts, what a panel opened later shows of the past. */
  readonly startSampling?: () => void;
  /** Its commands in the palette, beside showing it. */
  readonly commands?: (t: T) => readonly CommandRow[];
  /** Keys that hold while it has the focus, for the help. */
  readonly keys?: (t: T) => KeyGroup;
}

/** On a phone every panel is an item of the Views menu, in the order of the list. */
export type Place =
  /** One of the large views in the middle; `key` shows it, and tabs stand in the order of their keys. */
  | { readonly at: 'centre'; readonly key: string }
  /** The page's navigation, which only the shards are. */
  | { readonly at: 'left' }
  /** Over the panels on the right while somebody looks at it; see `coverSide`. */
  | { readonly at: 'cover' }
  /** Below (right) or beside (bottom) the panel listed before it. */
  | {
      readonly at: 'right' | 'bottom';
      /** It shows while this is open. */
      readonly dock: DockName;
      readonly size: PanelSize;
      readonly resize?: (t: T) => string;
    };

/** Sizes as react-resizable-panels takes them: numbers are pixels. */
interface PanelSize {
  readonly minSize: number;
  readonly defaultSize?: number | string;
  readonly collapsible?: boolean;
  readonly groupResizeBehavior?: 'preserve-pixel-size';
}

export interface KeyGroup {
  readonly title: string;
  readonly rows: readonly (readonly [keys: string, name: string])[];
}
