import { posix } from 'node:path';
import type { ImportFact } from './SourceFile.ts';

/**
 * The allowed imports of one folder of src. From `vocabulary` folders it may import only types and
 * constant tables.
 */
type FolderRule = {
  folders: readonly string[];
  vocabulary?: readonly string[];
  packages: readonly string[] | 'any';
};

const NODE = 'node:*';
const ARCHIVES = ['@zip.js/zip.js', 'tar-stream', 'streamx', 'pako'];
const CODEMIRROR = 'autocomplete commands lang-javascript language lint state view'.split(' ');
const QUICKJS = '@jitl/quickjs-wasmfile-release-sync';

/** The layers of ARCHITECTURE.md, as data. A folder may always import itself. */
const IMPORT_TABLE: Readonly<Record<string, FolderRule>> = {
  base: { folders: [], packages: [] },
  protocol: { folders: [], vocabulary: ['base'], packages: [] },
  // The defaults of a setup are a layer of their own, below the engine and the scenarios.
  'formats/setup': { folders: ['base', 'protocol'], packages: [] },
  shell: { folders: ['base', 'protocol'], packages: ['re2js', 'unbash'] },
  engine: {
    folders: ['base', 'protocol', 'formats/setup', 'formats/program', 'formats/compose', 'shell'],
    packages: ['acorn'],
  },
  // The lab registers itself with the engine, which never imports it.
  lab: {
    folders: ['base', 'protocol', 'formats/setup', 'formats/compose', 'shell', 'engine'],
    packages: [],
  },
  scenarios: {
    folders: ['base', 'protocol', 'formats/setup', 'formats/applications'],
    packages: [],
  },
  'formats/applications': { folders: ['base', 'protocol'], packages: [] },
  formats: { folders: ['base', 'protocol'], packages: ['chardet'] },
  'formats/program': { folders: ['base', 'protocol'], packages: ['acorn'] },
  'formats/yaml': { folders: ['base'], packages: ['yaml'] },
  'formats/compose': { folders: ['base', 'protocol', 'formats'], packages: [] },
  runs: { folders: ['base', 'protocol', 'engine', 'formats'], packages: ['jstat'] },
  // This folder reads deployments, and judges their simulated twins.
  twin: {
    folders: ['base', 'protocol', 'engine', 'formats', 'runs', 'shell'],
    packages: ['yaml', 'unbash', 'semver', 'diff'],
  },
  // This folder has the lesson data and the player. The page and the tests supply the host.
  lessons: { folders: ['base', 'protocol', 'scenarios', 'formats', 'runs'], packages: [] },
  // This folder has the figures of the guide, which are lessons.
  guide: { folders: ['protocol', 'formats', 'lessons'], packages: [] },
  host: {
    folders: ['base', 'protocol', 'engine', 'formats', 'runs'],
    packages: [],
  },
  // This folder runs applications in QuickJS.
  quickjs: {
    folders: ['protocol', 'engine'],
    packages: [NODE, 'quickjs-emscripten-core', QUICKJS],
  },
  // This folder checks a user's files for the page, as `cli` does for the command line.
  'worker/check': {
    folders: ['base', 'protocol', 'engine', 'formats', 'runs', 'twin', 'host', 'i18n', 'sentences'],
    packages: [],
  },
  worker: {
    folders: ['base', 'host', 'protocol', 'scenarios', 'engine', 'lab', 'formats', 'quickjs'],
    packages: [QUICKJS],
  },
  // This folder turns results into text, for the page and for Node.
  sentences: {
    folders: ['base', 'formats', 'runs', 'twin', 'i18n'],
    vocabulary: ['protocol'],
    packages: [],
  },
  // This folder draws an experiment's plot, for the page and for Node.
  plot: {
    folders: ['base', 'formats', 'runs', 'i18n', 'sentences'],
    vocabulary: ['protocol'],
    packages: ['d3-array'],
  },
  // EXPLAIN prints its answer with the same sentences as the page.
  bridge: {
    folders: ['base', 'protocol', 'engine', 'formats', 'runs', 'host', 'i18n', 'sentences'],
    packages: [NODE, 'ws', 'send', 'compression'],
  },
  // `check` and `try` print their answers with the same sentences as the page.
  cli: {
    folders: [
      'base',
      'protocol',
      'engine',
      'formats',
      'runs',
      'twin',
      'shell',
      'quickjs',
      'host',
      'i18n',
      'sentences',
      'plot',
    ],
    packages: [NODE, 'ioredis'],
  },
  store: {
    folders: ['base', 'protocol', 'formats', 'runs', 'lessons'],
    // React provides the context that gives the views their run.
    packages: ['zustand', 'react'],
  },
  files: {
    folders: ['base', 'protocol', 'formats', 'twin', 'lessons', 'store', 'i18n'],
    packages: ['zustand', 'mediabunny', 'gifenc', ...ARCHIVES],
  },
  charts: {
    folders: ['base'],
    vocabulary: ['protocol'],
    packages: ['d3-array', 'd3-polygon', 'd3-scale', 'd3-shape'],
  },
  ui: {
    folders: ['base'],
    packages: [
      'react',
      'react-dom',
      'radix-ui',
      'cmdk',
      'sonner',
      'lucide-react',
      'react-resizable-panels',
      '@fontsource/inter',
    ],
  },
  search: { folders: ['base', 'protocol'], packages: [] },
  views: {
    folders: [
      'search',
      'base',
      'formats',
      'runs',
      'twin',
      'lessons',
      'guide',
      'store',
      'files',
      'charts',
      'ui',
      'i18n',
      'sentences',
      'plot',
    ],
    vocabulary: ['protocol', 'scenarios'],
    packages: [
      'react',
      'react-dom',
      'lucide-react',
      'zustand',
      'virtual:guide-links',
      'uqr',
      'd3-scale',
      'd3-selection',
      ...CODEMIRROR.map((name) => `@codemirror/${name}`),
      '@lezer/highlight',
    ],
  },
  i18n: { folders: ['base'], vocabulary: ['protocol'], packages: [] },
  // This folder has the scripts of the guide's and the manual's pages.
  site: {
    folders: [
      'search',
      'base',
      'protocol',
      'formats',
      'lessons',
      'guide',
      'store',
      'charts',
      'ui',
      'views',
      'i18n',
      'sentences',
      'app',
    ],
    packages: ['react', 'react-dom', 'lucide-react'],
  },
  app: {
    folders: [
      'base',
      'protocol',
      'scenarios',
      'lessons',
      'formats',
      'runs',
      'host',
      'worker',
      'store',
      'files',
      'charts',
      'ui',
      'views',
      'i18n',
      'sentences',
      'search',
    ],
    packages: 'any',
  },
};

/** The engine's folders from the ground up: each may import only those before it. */
const ENGINE_ORDER: readonly string[] = [
  'kernel',
  'disk',
  'network',
  'labState',
  'keyspace',
  'server',
  'acl',
  'connections',
  'database',
  'commands',
  'migrate',
  'scripting',
  'pubsub',
  'transactions',
  'persistence',
  'replication',
  'sentinel',
  'cluster',
  'clients',
  'topology',
  'operator',
  'ledger',
  'application',
  'checkers',
  'observers',
  // `setup` creates the initial state of a world and of processes added later. The engine's
  // top-level files and the restart code use it.
  'setup',
  // These observers also read the configuration with which a process would restart.
  'predictions',
  'supervisor',
  'faults',
  'operations',
];
/**
 * Alternative subsystems that must not import each other, although the layer order would allow it.
 */
const FORBIDDEN_ENGINE_IMPORTS: Readonly<Record<string, readonly string[]>> = {
  cluster: ['sentinel'],
};
/** Folders of src/page/views whose subfolders are separate views. */
const VIEW_GROUPS: ReadonlySet<string | undefined> = new Set([
  'dialogs',
  'learn',
  'picture',
  'shared',
  'sidePanel',
  'tabs',
  'timeline',
  'whatIf',
]);
/** Folders of src/page/views that every view may import. They must not import any other view. */
const SHARED_VIEW_PARTS = /^(shared\/\w+|learn\/(handIn|marks)|whatIf)$/;
const OVERVIEW_PARTS = ['picture', 'picture/cards', 'picture/faults', 'timeline/failover'];
/** The further folders of src/page/views that a view may import. */
const VIEW_IMPORTS: Readonly<Record<string, readonly string[]>> = {
  'dialogs/help': ['picture/legend'],
  'dialogs/setup': ['learn/topics'],
  'dialogs/share': ['dialogs/export'],
  'dialogs/export': ['timeline'],
  'learn/questions': ['picture'],
  'learn/topics': ['dialogs/savedRuns', 'learn/questions', 'picture'],
  picture: ['picture/build'],
  player: ['headline', 'timeline'],
  'picture/backlog': ['picture/diagram'],
  'picture/bar': ['picture/build', 'picture/cards'],
  'picture/cards': [
    'picture',
    'picture/bar',
    'picture/large',
    'picture/you',
    'picture/build',
    'picture/packets',
    'picture/faults',
  ],
  'picture/large': ['picture', 'picture/packets'],
  'picture/legend': ['picture', 'picture/cards', 'picture/mesh'],
  'picture/migration': ['picture/diagram'],
  'picture/mesh': ['picture', 'picture/cards', 'picture/faults'],
  'tabs/gossip': ['picture/cards', 'picture/mesh'],
  'tabs/replication': ['picture/backlog'],
  'tabs/slots': ['picture/migration'],
  'tabs/sentinels': ['picture/mesh'],
  'tabs/overview': [...OVERVIEW_PARTS, 'operations'],
  timeline: ['timeline/failover', 'timeline/phases'],
  'timeline/phases': ['timeline/failover'],
  'whatIf/compare': [...OVERVIEW_PARTS, 'tabs/overview'],
  // An embedded page shows the findings of Test in a panel.
  'whatIf/resilience': ['whatIf/test'],
};

/**
 * Modules of widely used queries on plain data. Although they export functions, they may be imported
 * wherever types and constants may.
 */
const QUESTIONS =
  /^src\/model\/protocol\/(deployment|Application|Beliefs|beliefLists|isUserFault|faults\/stateLeftBy|operationNodes|hasExcessiveGossip|(network|failover|metrics)\/\w+)\.ts$/;
/** The workbench resolves a file's name as the shell does. */
const PATHS = 'src/simulator/shell/paths.ts';
/** The parser of command lines, which the bridge shares with the other programs. */
const ARGUMENTS = 'src/node/cli/arguments.mjs';
/** The bridge reads deployment files with the code of `slotscope check`, through this one entry point. */
const READ_TWIN = 'src/node/cli/served/readTwin.ts';
/**
 * The engine's entry points for every folder but the lab. `lua.ts` exports nothing, because
 * importing it adds Lua support to the engine.
 */
const ENGINE_ENTRIES =
  /^src\/simulator\/engine\/(index|Engine|engineApi|RespReader|lua|applications)\.ts$/;

/** Why this import is not allowed, or undefined. `path` is the importing file, below src. */
export function checkImport(path: string, fact: ImportFact): string | undefined {
  const from = folderOf(path);
  const rule = IMPORT_TABLE[from];
  if (!rule) return `${from} is not in the import table`;
  if (!fact.specifier.startsWith('.')) return checkPackage(from, rule, fact);
  if (!/\.\w+$/.test(fact.specifier)) return `'${fact.specifier}' lacks its extension`;
  const target = posix.join(posix.dirname(path), fact.specifier);
  // The help shows the package's version.
  if (from === 'views' && target === 'package.json') return undefined;
  if (!target.startsWith('src/')) return `${target} is outside src`;
  const to = folderOf(target);
  if (to === from) return checkSibling(from, path, target);
  const isAllowed =
    rule.folders.some((folder) => to === folder || to.startsWith(`${folder}/`)) ||
    to.startsWith(`${from}/`) ||
    (from === 'views' && target === PATHS) ||
    (from === 'bridge' && (target === ARGUMENTS || target === READ_TWIN)) ||
    ((fact.isVocabulary || QUESTIONS.test(target)) && rule.vocabulary?.includes(to) === true);
  if (!isAllowed)
    return `${from} may not import ${to}${rule.vocabulary?.includes(to) ? ' functions' : ''}`;
  if (to === 'engine' && from !== 'lab' && !ENGINE_ENTRIES.test(target))
    return `${target} is not an entry point of the engine`;
  return undefined;
}

function checkPackage(from: string, rule: FolderRule, fact: ImportFact): string | undefined {
  if (fact.specifier.startsWith('d3') && fact.isNamespace)
    return 'd3 may be imported only with named imports';
  if (rule.packages === 'any') return undefined;
  const depth = fact.specifier.startsWith('@') ? 2 : 1;
  const name = fact.specifier.startsWith('node:')
    ? NODE
    : fact.specifier.split('/', depth).join('/');
  return rule.packages.includes(name) ? undefined : `${from} may not import the package ${name}`;
}

function checkSibling(from: string, path: string, target: string): string | undefined {
  if (from === 'views') return checkBetweenViews(viewFolder(path), viewFolder(target));
  const [inner, targetInner] = [path, target].map((each) => innerFolderOf(each));
  if (inner === targetInner || inner === undefined) return undefined;
  return from === 'engine' ? checkInsideEngine(inner, targetInner) : undefined;
}

function checkBetweenViews(view: string, target: string): string | undefined {
  const isAllowed =
    target === view || SHARED_VIEW_PARTS.test(target) || VIEW_IMPORTS[view]?.includes(target);
  return isAllowed ? undefined : `only the app may import a panel: ${target}`;
}

/** `src/page/views/tabs/slots/Slots.tsx` → `tabs/slots`. */
function viewFolder(path: string): string {
  const folders = path.split('/').slice(3, -1);
  return folders.slice(0, VIEW_GROUPS.has(folders[0]) ? 2 : 1).join('/');
}

function checkInsideEngine(inner: string, target: string | undefined): string | undefined {
  if (target === undefined) return `${inner} may not import the engine’s top-level files`;
  const [at, targetAt] = [ENGINE_ORDER.indexOf(inner), ENGINE_ORDER.indexOf(target)];
  if (at < 0) return `engine/${inner} is not in the engine's order`;
  if (targetAt < 0) return `engine/${target} is not in the engine's order`;
  if (targetAt > at) return `${inner} may not import ${target}, which is in a higher layer`;
  return FORBIDDEN_ENGINE_IMPORTS[inner]?.includes(target)
    ? `${inner} and ${target} may not import each other`
    : undefined;
}

/** `src/simulator/engine/kernel/World.ts` → `engine`. */
function folderOf(path: string): string {
  const [top = '', inner] = path.split('/').slice(2);
  return `${top}/${inner}` in IMPORT_TABLE ? `${top}/${inner}` : top;
}

/** `src/simulator/engine/kernel/World.ts` → `kernel`; undefined for a file directly in the folder. */
function innerFolderOf(path: string): string | undefined {
  const parts = path.split('/');
  return parts.length > 4 ? parts[3] : undefined;
}
