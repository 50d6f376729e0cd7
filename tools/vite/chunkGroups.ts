/** The rules by which the playground's modules are grouped into chunks. */
import type { Rolldown } from 'vite';
import { EARLY_CHUNK } from './earlyScript.mjs';

/** The lazy parts that every first visit shows. They and their imports arrive in one request. */
const REST_OF_FIRST_SCREEN = new RegExp(
  String.raw`[\\/]src[\\/]page[\\/](app|views)[\\/](.*[\\/])?(${[
    'words ScenarioLine LinkNotice CrashNotice Notices SeekProgress ImpactMonitor UndoControls',
    'LearnOffer SlowMotion DelaySlider Timeline Links SlotDrag LagPlot AddButtons',
  ]
    .join(' ')
    .replaceAll(' ', '|')})\.tsx?$`,
);

/**
 * The engine is one chunk, including the code that the Lua and diagnosis chunks import. Those chunks
 * must not import the worker's entry file, which WebKit would run again.
 */
export const WORKER_GROUPS: Rolldown.CodeSplittingGroup[] = [
  { name: 'engine', test: /[\\/]startHost\.ts$/ },
];

export const PAGE_GROUPS: Rolldown.CodeSplittingGroup[] = [
  { name: EARLY_CHUNK, test: /[\\/]firstWorker\.ts$/ },
  // Each panel keeps its own strings. The Chinese ones are bundled into a single chunk.
  // It must not hold their helper modules, or the English page would load it for those.
  {
    name: 'chinese',
    test: /(?:[\\/]c|[a-z]C)hinese(\.table)?\.ts$/,
    includeDependenciesRecursively: false,
  },
  // Everything needed for first paint is also a single chunk, including code shared with
  // later chunks.
  { name: 'page', tags: ['$initial'] },
  // The later chunks' styles, icons and small shared modules would otherwise take over a
  // hundred requests of about a kilobyte each.
  { name: 'styles', test: /\.module\.css$|[\\/]lucide-react[\\/]/ },
  { name: 'firstScreen', test: REST_OF_FIRST_SCREEN },
  {
    name: 'shared',
    // The workbench's modules would bring CodeMirror into this chunk, and the exports their encoders.
    // In a chunk of its own, Vite's stub of Node's modules would add a request to the first load.
    test: /[\\/]src[\\/]\w+[\\/](base|charts|protocol|sentences|ui|views)[\\/](?!workbench|dialogs[\\/]export)|__vite-browser-external/,
    minShareCount: 2,
    maxModuleSize: 3_000,
  },
];
