/**
 * Every panel of the page: each folder of src/views with a `panel.tsx`. Tabs, docks, keys, the command palette, the help and
 * what frames must hold follow from that file.
 */
import type { Panel, PanelName } from '../views/Panel.ts';

/** The order of a phone's tabs, and of docks beside each other; a panel that is not named here comes last. */
const ORDER: readonly PanelName[] = [
  'overview',
  'proof',
  'safety',
  'slots',
  'replication',
  'beliefs',
  'clients',
  'messages',
  'sentinels',
  'disk',
  'shards',
  'inspector',
  'console',
  'timeline',
  'anatomy',
];

const found: Readonly<Record<string, Panel>> = import.meta.glob('../views/*/panel.tsx', {
  eager: true,
  import: 'panel',
});

export const PANELS: readonly Panel[] = Object.values(found).toSorted(
  (a, b) => placeOf(a) - placeOf(b),
);

function placeOf({ name }: Panel): number {
  const at = ORDER.indexOf(name);
  return at < 0 ? ORDER.length : at;
}

/** The large views in the middle, in the order of the keys that show them. */
export const CENTRE_PANELS = PANELS.flatMap((panel) =>
  panel.place.at === 'centre' ? [{ panel, key: panel.place.key }] : [],
).toSorted((a, b) => Number(a.key) - Number(b.key));
