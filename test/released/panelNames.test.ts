/** The panel names of earlier releases still work in embed links and in stored panel sizes. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { PANELS } from '../../src/page/app/panels/panels.ts';
import { panelStorage } from '../../src/page/app/panels/panelStorage.ts';
import { readEmbedding } from '../../src/page/store/embedding.ts';
import { tracksOfPanels } from '../../src/page/store/layout.ts';
import { KEPT_SETTINGS } from './keptRuns.ts';
import { stubLocalStorage } from '../support/stubLocalStorage.ts';

/** The name of each panel in release 21bfdf26, with the present label of its tab. */
const RELEASED_PANELS = {
  beliefs: 'Gossip',
  clients: 'Clients',
  console: 'redis-cli',
  disk: 'Persistence',
  inspector: 'Inspector',
  messages: 'Messages',
  overview: 'Overview',
  proof: 'Diagnosis',
  replication: 'Lag',
  safety: 'Resilience check',
  sentinels: 'Sentinels',
  shards: 'Nodes',
  slots: 'Slots',
  timeline: 'Timeline',
};

test.each(Object.entries(RELEASED_PANELS))('?embed&panels=%s shows the panel %s', (name, tab) => {
  const wanted = readEmbedding(`?embed&panels=${name}`)?.panels ?? [];

  expect(PANELS.filter((panel) => wanted.includes(panel.name))).toMatchObject([{ tab }]);
});

test.each([
  ['anatomy', 'details'],
  ['phases', 'details'],
  ['timeline', 'nodes'],
])('?embed&panels=%s adds the track %s to the timeline', (name, track) => {
  expect(tracksOfPanels(readEmbedding(`?embed&panels=${name}`)?.panels ?? [])).toContain(track);
});

test.each(['49606f0', '91b1794d'])('the panel sizes that release %s stored apply', (name) => {
  const storage = KEPT_SETTINGS.find(({ release }) => release === name)?.storage ?? {};
  stubLocalStorage({ getItem: (key: string) => storage[key] ?? null });
  onTestFinished(() => void vi.unstubAllGlobals());

  const sizes = panelStorage.getItem('react-resizable-panels:lower');

  expect(JSON.parse(sizes ?? 'null')).toEqual({ timeline: 76.095, phases: 23.905 });
});
