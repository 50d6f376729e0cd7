import type { ReactNode } from 'react';
import type { PageWords } from '../../../../text/i18n/translate.ts';
import type { T } from '../language/useT.ts';
import type { RunState } from '../../../store/run.ts';
import type { FrameSections } from '../../../store/link/subscriptions.ts';
import type { CommandRow } from '../../../ui/CommandBox.tsx';
import type { RunSession } from '../../../store/session/session.ts';

/**
 * The names of all panels. A part of the page counts as a panel if its UI strings include a `tab`
 * label.
 */
export type PanelName = {
  [Part in keyof PageWords]: 'tab' extends keyof PageWords[Part] ? Part : never;
}[keyof PageWords];

/**
 * Describes how the page shows a panel: in its tab or dock, on a phone, in the command palette and
 * in the help. Each panel is a folder in src/page/views whose `panel.tsx` exports this description.
 */
export interface Panel {
  /**
   * The panel's ID, which is the prefix of its string keys. Embed links and browser storage
   * contain it, so a renamed panel needs an entry in `store/currentPanelName.ts`.
   */
  readonly name: PanelName;
  /**
   * The tab's label. It is repeated here because the panel's strings may be loaded later
   * (`src/page/app/strings/words.ts`).
   */
  readonly tab: string;
  readonly place: PanelPlacement;
  readonly render: () => ReactNode;
  /** If set, the panel fills the screen on a phone instead of appearing below the picture. */
  readonly isTall?: true;
  /** Whether the panel applies to a run. Defaults to always. */
  readonly isFor?: (run: RunState, session: RunSession) => boolean;
  /**
   * The optional sections of the state snapshot that the simulation must send while the panel is
   * visible.
   */
  readonly wants?: FrameSections;
  /**
   * Set if the panel has its own focusable controls, so that its container does not need to be a
   * tab stop.
   */
  readonly hasControls?: boolean;
  /** Called at page start to collect the history that the panel shows when it is opened later. Later runs continue that. */
  readonly startSampling?: (session: RunSession) => void;
  /** The panel's entries in the command palette, in addition to the entry that opens the panel. */
  readonly commands?: (t: T, session: RunSession) => readonly CommandRow[];
  /** The shortcuts that apply while the panel has the focus, for the help dialog. */
  readonly keys?: (t: T) => KeyGroup;
}

/**
 * Where a panel appears on a desktop. On a phone, every panel is an item in the Views menu, in list
 * order.
 */
export type PanelPlacement =
  /** The panel is one of the main views in the centre. `key` is its keyboard shortcut. `isInMenu` puts it in *More views* instead of a tab. */
  | { readonly at: 'centre'; readonly key: string; readonly isInMenu?: true }
  /** The panel takes turns in the side panel, as the inspector, the node list and the settings do. */
  | { readonly at: 'inspector' }
  /** The panel is shown over the right-hand panels while it is open. See `coverSide`. */
  | { readonly at: 'cover' }
  /** The panel is below the main view, which only the timeline uses. */
  | { readonly at: 'bottom' }
  /** The panel is on the left of the page, which only the workbench uses. */
  | { readonly at: 'left' };

export interface KeyGroup {
  readonly title: string;
  readonly rows: readonly (readonly [keys: string, name: string])[];
}
